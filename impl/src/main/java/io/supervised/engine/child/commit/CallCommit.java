package io.supervised.engine.child.commit;

import io.supervised.SerializationException;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.state.WriteOutcome;
import java.lang.reflect.InvocationTargetException;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Runs one call and commits or rolls back its changes before the caller gets the result. Used by one thread at a time. */
public final class CallCommit {
  /** Results that are immutable, and whose serialization runs no code of the application. */
  private static final Set<Class<?>> PLAIN =
      Set.of(Boolean.class, Integer.class, Long.class, Double.class, String.class, UUID.class);

  private final CommitContext child;
  private final CallMode mode;
  private final CallChanges changes;

  /** The code of a call. */
  @FunctionalInterface
  public interface Invocation {
    @Nullable
    Object invoke() throws IllegalAccessException, InvocationTargetException;
  }

  /** A call of a child; {@code receipt} is null unless it has a key or delivers a message or reminder. */
  public CallCommit(CommitContext child, CallMode mode, @Nullable ReceiptRecorder receipt) {
    this.child = child;
    this.mode = mode;
    this.changes = new CallChanges(child, mode, receipt);
  }

  /**
   * Returns or throws what the invocation does; a stage is replaced by one that completes after the commit. A result may
   * come as a {@link HeldReply}.
   *
   * @throws io.supervised.OutcomeUnknownException if the changes of the call may be lost
   */
  public @Nullable Object run(Invocation invocation)
      throws IllegalAccessException, InvocationTargetException {
    // A local caller can be another child on the same thread.
    CallTransactions outer = CallTransactions.bind(null);
    HeldEvents.Batch outerEvents = HeldEvents.bind(null);
    boolean pending = false;
    try {
      changes.begin();
      Object result;
      try {
        result = tracked(invocation);
      } catch (InvocationTargetException thrown) {
        fail(thrown.getTargetException());
        throw thrown;
      } catch (RuntimeException | Error thrown) {
        fail(thrown);
        throw thrown;
      }
      if (result instanceof CompletionStage<?> stage) {
        CompletionStage<?> committed = finishAfter(stage);
        pending = true;
        return committed;
      }
      changes.apply(result, null);
      return reply(result);
    } finally {
      CallTransactions.bind(outer);
      HeldEvents.bind(outerEvents);
      if (!pending) {
        changes.end();
      }
    }
  }

  private @Nullable Object tracked(Invocation invocation)
      throws IllegalAccessException, InvocationTargetException {
    CallTransactions.bind(changes.transactions());
    HeldEvents.bind(changes.events());
    try {
      return invocation.invoke();
    } finally {

      CallTransactions.bind(null);
      HeldEvents.bind(null);
    }
  }

  private void fail(Throwable thrown) {
    if (!changes.isCrash(thrown)) {
      finish(null, thrown);
      return;
    }
    changes.freezeAfter(thrown);
    child.crash(thrown);
    StateKeeper keeper = child.keeper();
    if (keeper != null && mode.pipelined() && keeper.rules().replicatesEachCall()) {
      keeper.replication().awaitEarlierWrites(); // the exception may reveal their state
    }
  }

  private <T> CompletionStage<T> finishAfter(CompletionStage<T> stage) {
    CallTransactions transactions = changes.transactions();
    if (transactions == null) {
      changes.apply(null, null);
      if (awaitWrite()) {
        child.terminateIfFinished();
      }
      if (!mode.atomic() && changes.events().isEmpty()) {
        changes.end();
        return stage;
      }
    } else {
      var unused = transactions.rollbackTarget(null, true); // applied when the stage completes
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    CompletableFuture<Runnable> completion = new CompletableFuture<>();
    var unused = stage.whenComplete(
        (value, thrown) -> completion.complete(() -> finish(result, value, thrown)));
    if (completion.isDone()) {
      completion.join().run();
    } else {
      var unusedToo = completion.thenAccept(completionExecutor()::execute);
    }
    return result;
  }

  private Executor completionExecutor() {
    StateKeeper keeper = child.keeper();
    if (keeper == null && !mode.atomic()) { // the stage may yet use the ledger
      changes.shareTurn();
      return task -> {
        if (child.keeper() == null) {
          task.run();
        } else {
          child.complete(task, mode.concurrent());
        }
      };
    }
    boolean reversible = changes.needsTurn();
    if (reversible && !mode.concurrent()) {
      return child.extendTurn();
    }
    changes.shareTurn();
    if (!reversible
        && keeper != null
        && keeper.rules().replicatesEachCall()
        && keeper.snapshotLock().runUnlessReserved(keeper::tryCheckpoint)) {
      // The next call can see what the method has changed so far. A failed snapshot is repeated
      // when the stage, which may be changing the state right now, has completed.
      keeper.replication().writeAndAwait();
    }
    return task -> child.complete(task, mode.concurrent());
  }

  private <T> void finish(CompletableFuture<T> result, T value, @Nullable Throwable thrown) {
    if (thrown instanceof StageExpiredException expired) {
      // A rollback is not enough: the stage could change the instance during any later call.
      changes.freezeAfter(expired);
      child.reload();
      changes.end();
      result.completeExceptionally(expired.forCaller());
      return;
    }
    try {
      finish(value, thrown);
    } catch (RuntimeException | Error unsaved) {
      changes.end();
      result.completeExceptionally(unsaved);
      return;
    }
    changes.end();
    if (thrown == null) {
      result.complete(value);
    } else {
      result.completeExceptionally(thrown);
    }
  }

  private void finish(@Nullable Object result, @Nullable Throwable thrown) {
    changes.apply(result, thrown);
    boolean durable = awaitWrite();
    changes.events().commit();
    if (durable) {
      child.terminateIfFinished();
    }
  }

  /** Replicates the checkpoint; false if the call does not need that. */
  private boolean awaitWrite() {
    boolean durable = changes.isDurable();
    if (durable) {
      child.requireKeeper().replication().writeAndAwait();
    }
    return durable;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the caller has said that it accepts one
  private @Nullable Object reply(@Nullable Object result) {
    if (!changes.isDurable()) {
      changes.events().commit();
      return result;
    }
    StateKeeper keeper = child.requireKeeper();
    CompletableFuture<WriteOutcome> write = keeper.replication().write();
    changes.events().commitAfter(write);
    if (write.isDone()
        || mode.concurrent()
        || !child.mayHoldReply()
        || keeper.ledger().get().isFinished()) {
      keeper.replication().await(write);
      child.terminateIfFinished();
      return result;
    }
    return hold(result, write, keeper);
  }

  /** Holds a result without blocking. The turn of the call lasts until the reply, unless the call is pipelined. */
  private HeldReply hold(
      @Nullable Object result, CompletionStage<WriteOutcome> write, StateKeeper keeper) {
    if (mode.pipelined() && keeper.rules().replicatesEachCall()) {
      try {
        return hold(keeper.copyOf(result), write, keeper, false);
      } catch (SerializationException shared) {
        ChildLog.LOG.trace("the next call waits, because it could change this result", shared);
      }
    }
    return hold(result, write, keeper, true);
  }

  private HeldReply hold(
      @Nullable Object result,
      CompletionStage<WriteOutcome> write,
      StateKeeper keeper,
      boolean keepTurn) {
    HeldReply reply = new HeldReply();
    var unused = write.thenAcceptAsync(
        outcome -> {
          if (outcome.isSafe()) {
            reply.complete(result);
          } else {
            reply.completeExceptionally(keeper.replication().unacknowledged(outcome));
          }
        },
        child.replyExecutor(keepTurn, result == null || PLAIN.contains(result.getClass())));
    return reply;
  }
}
