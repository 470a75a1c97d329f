package io.supervised.engine.commit;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.state.Snapshot;
import io.supervised.engine.state.WriteOutcome;
import java.lang.reflect.InvocationTargetException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Runs one call and commits or rolls back its changes before the caller gets the result. Used by one thread at a time. */
public final class CallCommit {
  private final CommitContext child;
  private final @Nullable StateKeeper keeper;
  private final CallMode mode;

  /** Null if the call does not change a kept state. */
  private final @Nullable CallTransactions transactions;

  /** The state before an atomic call. */
  private @Nullable Snapshot savepoint;

  /** The code of a call. */
  @FunctionalInterface
  public interface Invocation {
    @Nullable
    Object invoke() throws IllegalAccessException, InvocationTargetException;
  }

  /** A call of a child; {@code keeper} is null if it has no state. */
  public CallCommit(CommitContext child, @Nullable StateKeeper keeper, CallMode mode) {
    this.child = child;
    this.keeper = keeper;
    this.mode = mode;
    this.transactions = keeper == null || mode.readOnly()
        ? null
        : new CallTransactions(child, keeper, mode.atomic());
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
    try {
      begin();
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
        return finishAfter(stage);
      }
      applyOutcome(null);
      return reply(result);
    } finally {
      CallTransactions.bind(outer);
    }
  }

  private void begin() {
    if (keeper != null && mode.atomic() && !mode.readOnly()) {
      savepoint = keeper.savepoint();
      if (savepoint == null) {
        throw CommitLog.LOG.noSavepoint(child.childName(), whyUnsaved(keeper));
      }
    }
  }

  private @Nullable Object tracked(Invocation invocation)
      throws IllegalAccessException, InvocationTargetException {
    CallTransactions.bind(transactions);
    try {
      return invocation.invoke();
    } finally {
      CallTransactions.bind(null);
    }
  }

  private void fail(Throwable thrown) {
    if ((mode.atomic() && thrown instanceof Exception) || !child.isCrash(thrown)) {
      finish(thrown);
      return;
    }
    if (keeper != null && transactions != null) {
      Snapshot target = transactions.rollbackTarget(thrown, true);
      if (target != null) {
        keeper.freezeAt(target);
      } else if (keeper.rules().hasCheckpoints() || mode.atomic() || transactions.isUnsettled()) {
        keeper.freeze(); // an activation that is already stopping would save the half-changed state
      }
    }
    child.crash(thrown);
    if (keeper != null && mode.pipelined() && keeper.rules().replicatesEachCall()) {
      keeper.replication().awaitEarlierWrites(); // the exception may reveal their state
    }
  }

  private <T> CompletionStage<T> finishAfter(CompletionStage<T> stage) {
    if (transactions == null) {
      finish(null);
      if (!mode.atomic()) {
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
    boolean reversible = mode.atomic() || (transactions != null && transactions.isUnsettled());
    if (reversible && !mode.concurrent()) {
      return child.extendTurn();
    }
    if (!reversible
        && keeper != null
        && keeper.rules().replicatesEachCall()
        && keeper.tryCheckpoint()) {
      // The next call can see what the method has changed so far. A failed snapshot is repeated
      // when the stage, which may be changing the state right now, has completed.
      keeper.replication().writeAndAwait();
    }
    return task -> child.complete(task, mode.concurrent());
  }

  private <T> void finish(CompletableFuture<T> result, T value, @Nullable Throwable thrown) {
    try {
      finish(thrown);
    } catch (RuntimeException | Error unsaved) {
      result.completeExceptionally(unsaved);
      return;
    }
    if (thrown == null) {
      result.complete(value);
    } else {
      result.completeExceptionally(thrown);
    }
  }

  private void finish(@Nullable Throwable thrown) {
    applyOutcome(thrown);
    if (keeper != null && keeper.rules().replicatesEachCall()) {
      keeper.replication().writeAndAwait();
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the caller has said that it accepts one
  private @Nullable Object reply(@Nullable Object result) {
    if (keeper == null || !keeper.rules().replicatesEachCall()) {
      return result;
    }
    CompletableFuture<WriteOutcome> write = keeper.replication().write();
    if (write.isDone() || mode.concurrent() || !child.mayHoldReply()) {
      keeper.replication().await(write);
      return result;
    }
    return HeldReply.of(result, write, mode.pipelined(), keeper, child);
  }

  private void applyOutcome(@Nullable Throwable thrown) {
    if (keeper == null) {
      return;
    }
    keeper.markUsed();
    if (transactions != null) {
      Snapshot target = transactions.rollbackTarget(thrown, thrown != null && mode.atomic());
      if (mode.atomic() && thrown != null) {
        keeper.rollBack(atomicSavepoint());
      } else if (target != null) {
        keeper.rollBack(target);
      } else {
        checkpoint(keeper);
      }
    }
  }

  private Snapshot atomicSavepoint() {
    Snapshot committed = requireNonNull(transactions).lastCommitted();
    return committed == null ? requireNonNull(savepoint) : committed;
  }

  private void checkpoint(StateKeeper state) {
    state.markStale();
    boolean saved;
    if (mode.atomic() || state.rules().replicatesEachCall()) {
      saved = checkpointOrUndo(state);
    } else if (state.rules().hasCheckpoints() || child.isStopping()) {
      // An unsaved state stays in the instance for as long as that runs.
      saved = state.tryCheckpoint() || !(child.isStopping() || state.isFrozen());
    } else {
      saved = !state.isFrozen();
    }
    if (!saved) {
      throw child.outcomeUnknown(whyUnsaved(state));
    }
  }

  private boolean checkpointOrUndo(StateKeeper state) {
    try {
      return state.takeCheckpoint();
    } catch (Exception | Error failed) {
      if (mode.atomic()) {
        state.rollBack(atomicSavepoint());
        throw CommitLog.LOG.rolledBack(child.childName(), failed.toString(), failed);
      }
      state.freeze();
      child.failState(failed);
      throw child.outcomeUnknown(failed.toString());
    }
  }

  private static String whyUnsaved(StateKeeper state) {
    return state
        .failure()
        .map(failure -> failure.cause().toString())
        .orElse(WriteOutcome.ACTIVATION_ENDED.description());
  }
}
