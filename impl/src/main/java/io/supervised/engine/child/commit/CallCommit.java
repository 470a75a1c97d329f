package io.supervised.engine.child.commit;

import static java.util.Objects.requireNonNull;

import io.supervised.SerializationException;
import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.bean.ObservedInstance;
import io.supervised.engine.child.ledger.DeliveryRules;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.state.WriteOutcome;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one call, and gives its caller the result or the failure once its {@link CallChanges} are committed or rolled back. Used by one thread at a time.
 */
public final class CallCommit {
  private static final int WAITING_IF_POPULAR = 3;

  /** Results that are immutable, and whose serialization runs no code of the application. */
  private static final Set<Class<?>> PLAIN =
      Set.of(Boolean.class, Integer.class, Long.class, Double.class, String.class, UUID.class);

  private static final ThreadLocal<@Nullable CallCommit> RUNNING = new ThreadLocal<>();

  private final CommitContext child;
  private final CallMode mode;
  private final @Nullable ReceiptRecorder receipt;
  private final List<CommitParticipant> participants;
  private final CallChanges changes;
  private final HeldEvents.Batch events;

  /** Null if the call is read-only. */
  private final @Nullable CallTransactions transactions;

  /** The transactional method that has ended last. */
  private @Nullable Method ended;

  /** Whether the call has failed only to run again on this instance. */
  private boolean repeats;

  /** Null until the method needs the record. */
  private @Nullable OutsideEffects effects;

  /** Null unless the method is read-only; as in {@link OutsideEffects}. */
  private final @Nullable Runnable reportEffect;

  /** Throw if the call must not commit. */
  private List<Runnable> conditions = List.of();

  private boolean keptEvents;

  /** The code of a call. */
  @FunctionalInterface
  public interface Body {
    @Nullable
    Object invoke() throws IllegalAccessException, InvocationTargetException;
  }

  /**
   * The result of a method that has returned, held back until its state is replicated. No code of the bean is pending.
   */
  public static final class HeldReply extends CompletableFuture<@Nullable Object> {
    private HeldReply() {}
  }

  /** A call of a child; {@code receipt} is null unless it has a key or delivers a message or reminder.
   * {@code reportEffect} notifies the caller of a read-only method that it changes another child, and is otherwise null. */
  public CallCommit(
      CommitContext child,
      CallMode mode,
      @Nullable ReceiptRecorder receipt,
      List<CommitParticipant> participants,
      @Nullable Runnable reportEffect) {
    this.reportEffect = reportEffect;
    this.participants = participants;
    this.child = child;
    this.mode = mode;
    this.receipt = receipt;
    this.transactions = mode.readOnly() ? null : new CallTransactions(child, this, mode.atomic());
    this.changes = new CallChanges(child, mode, receipt, transactions);
    this.events = changes.events();
  }

  /** The call whose method runs on this thread. */
  static @Nullable CallCommit running() {
    return RUNNING.get();
  }

  /**
   * Returns or throws what the body does; a stage is replaced by one that completes after the commit. A result may
   * come as a {@link HeldReply}.
   *
   * @throws io.supervised.OutcomeUnknownException if the changes of the call may be lost
   */
  public @Nullable Object run(Body body) throws IllegalAccessException, InvocationTargetException {
    // A local caller can be another child on the same thread.
    CallCommit outer = RUNNING.get();
    RUNNING.set(null);
    HeldEvents.Batch outerEvents = HeldEvents.bind(null);
    boolean pending = false;
    try {
      begin();
      Object result;
      try {
        result = tracked(body);
      } catch (InvocationTargetException thrown) {
        fail(thrown.getTargetException());
        throw Refusals.within(thrown.getTargetException()).isPresent()
            ? new InvocationTargetException(forCaller(thrown.getTargetException()))
            : thrown;
      } catch (RuntimeException | Error thrown) {
        repeats = thrown instanceof ObservedInstance.Repetition;
        fail(thrown);
        if (forCaller(thrown) instanceof RuntimeException reported) {
          throw reported;
        }
        throw thrown;
      }
      if (result instanceof CompletionStage<?> stage) {
        CompletionStage<?> committed = finishAfter(stage);
        pending = true;
        return committed;
      }
      failIfMisreported(null);
      changes.apply(result, null);
      return reply(result);
    } finally {
      RUNNING.set(outer);
      HeldEvents.bind(outerEvents);
      if (!pending) {
        end();
      }
    }
  }

  private void begin() {
    StateKeeper keeper = child.keeper();
    if (receipt != null) {
      child.requireKeeper().snapshotLock().reserve();
    }
    participants.forEach(CommitParticipant::begin);
    changes.begin(keeper);
  }

  /** Releases the snapshots, and discards the events and the entity that the call has not committed. */
  private void end() {
    for (CommitParticipant each : participants) {
      each.ended(changes.isCommitted());
    }
    events.close();
    if (receipt != null) {
      child.requireKeeper().snapshotLock().release();
    }
    if (changes.leavesEntityUncreated() && !child.isLocked() && !isInDoubt() && !repeats) {
      Waits.join(child.requestTermination()); // if that fails, it ends as an idle child
    }
  }

  private @Nullable Object tracked(Body body)
      throws IllegalAccessException, InvocationTargetException {
    RUNNING.set(this);
    HeldEvents.bind(events);
    try {
      return invokeFrom(0, body);
    } finally {
      RUNNING.set(null);
      HeldEvents.bind(null);
    }
  }

  private @Nullable Object invokeFrom(int participant, Body body)
      throws IllegalAccessException, InvocationTargetException {
    if (participant < participants.size()) {
      return participants.get(participant).invoke(() -> invokeFrom(participant + 1, body));
    }
    Object result = body.invoke();
    checkConditions();
    return result;
  }

  /** Adds a check that runs when the method has returned, and before its transactions commit. */
  void requireAtCommit(Runnable condition) {
    conditions = Stream.concat(conditions.stream(), Stream.of(condition)).toList();
  }

  private void checkConditions() {
    if (!conditions.isEmpty()) {
      conditions.forEach(Runnable::run);
    }
  }

  /** Ends the call with what its transactions have really committed, and throws, if its own ending would mislead. */
  private void failIfMisreported(@Nullable Throwable thrown) {
    RuntimeException correction = transactions == null ? null : transactions.correction(thrown);
    if (correction != null) {
      changes.markCorrected();
      if (!isInDoubt()) {
        finish(null, correction);
      }
      throw correction;
    }
  }

  private boolean isInDoubt() {
    return transactions != null && transactions.isInDoubt();
  }

  private void fail(Throwable thrown) {
    failIfMisreported(thrown);
    if (!changes.isCrash(thrown)) {
      finish(null, thrown);
      return;
    }
    changes.freezeAfter(thrown);
    child.ending().crash(thrown);
    StateKeeper keeper = child.keeper();
    if (keeper != null && mode.pipelined() && keeper.rules().replicatesEachCall()) {
      keeper.replication().awaitEarlierWrites(); // the exception may reveal their state
    }
  }

  private <T> CompletionStage<T> finishAfter(CompletionStage<T> stage) {
    if (transactions == null) {
      changes.apply(null, null);
      if (awaitWrite()) {
        child.terminateIfFinished();
      }
      if (!mode.atomic() && events.isEmpty()) {
        end();
        return effects == null ? stage : stageForCaller(stage);
      }
    } else {
      var _ = transactions.rollbackTarget(null, true); // applied when the stage completes
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    CompletableFuture<Runnable> completion = new CompletableFuture<>();
    var _ = stage.whenComplete(
        (value, thrown) -> completion.complete(() -> finish(result, value, thrown)));
    if (completion.isDone()) {
      Waits.join(completion).run();
    } else {
      var _ = completion.thenAccept(completionExecutor()::execute);
    }
    return result;
  }

  private Executor completionExecutor() {
    StateKeeper keeper = child.keeper();
    if (keeper == null && !mode.atomic()) { // the stage may yet use the ledger
      changes.markTurnShared();
      return task -> {
        if (child.keeper() == null) {
          task.run();
        } else {
          child.turn().complete(task, mode.concurrent());
        }
      };
    }
    boolean reversible = changes.needsTurn();
    if (reversible && !mode.concurrent()) {
      return child.turn().extendTurn();
    }
    changes.markTurnShared();
    if (!reversible
        && keeper != null
        && keeper.rules().replicatesEachCall()
        && keeper.snapshotLock().runUnlessReserved(keeper::tryCheckpoint)) {
      // The next call can see what the method has changed so far. A failed snapshot is repeated
      // when the stage, which may be changing the state right now, has completed.
      keeper.replication().writeAndAwait();
    }
    return task -> child.turn().complete(task, mode.concurrent());
  }

  private <T> void finish(CompletableFuture<T> result, T value, @Nullable Throwable thrown) {
    if (thrown instanceof StageExpiredException expired) {
      // A rollback is not enough: the stage could change the instance during any later call.
      changes.freezeAfter(expired);
      child.reload();
      end();
      result.completeExceptionally(requireNonNull(expired.getCause()));
      return;
    }
    Throwable failure = thrown != null ? thrown : objectionToStage();
    try {
      failIfMisreported(failure);
      finish(value, failure);
    } catch (RuntimeException | Error unsaved) {
      end();
      result.completeExceptionally(unsaved);
      return;
    }
    Throwable reported = failure == null ? null : forCaller(failure);
    end();
    Futures.complete(result, value, reported);
  }

  private @Nullable Throwable objectionToStage() {
    try {
      participants.forEach(CommitParticipant::stageCompleted);
      return null;
    } catch (RuntimeException | Error refused) {
      return refused;
    }
  }

  private void finish(@Nullable Object result, @Nullable Throwable thrown) {
    changes.apply(result, thrown);
    keptEvents = !events.isEmpty();
    boolean durable = awaitWrite();
    events.commit();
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
      events.commit();
      return result;
    }
    StateKeeper keeper = child.requireKeeper();
    // The commits of a popular child follow each other, so each delay adds up for its waiting
    // calls.
    boolean popular = !mode.pipelined() && child.turn().waiting() >= WAITING_IF_POPULAR;
    CompletableFuture<WriteOutcome> write = popular
        ? Batch.urgently(keeper.replication()::write)
        : keeper.replication().write();
    events.commitAfter(write);
    child.turn().commitBegan(mode, write);
    if (write.isDone()
        || mode.concurrent()
        || !child.turn().mayHoldReply()
        || keeper.ledger().get().terminating()) {
      keeper.replication().await(write);
      child.terminateIfFinished();
      return result;
    }
    return hold(result, write, keeper);
  }

  /** Holds a result without blocking. The turn of the call lasts until the reply, unless the call is pipelined. */
  private HeldReply hold(
      @Nullable Object result, CompletionStage<WriteOutcome> write, StateKeeper keeper) {
    Object detached = result;
    boolean keepTurn = true;
    if (mode.pipelined() && keeper.rules().replicatesEachCall()) {
      try {
        detached = keeper.copyOf(result);
        keepTurn = false;
      } catch (SerializationException shared) {
        ChildLog.LOG.trace("the next call waits, because it could change this result", shared);
      }
    }
    Object held = detached;
    HeldReply reply = new HeldReply();
    var _ = write.thenAcceptAsync(
        outcome -> {
          if (outcome.isSafe()) {
            reply.complete(held);
          } else {
            reply.completeExceptionally(keeper.replication().unacknowledged(outcome));
          }
        },
        child.turn().replyExecutor(keepTurn, held == null || PLAIN.contains(held.getClass())));
    return reply;
  }

  // ---- whether a refusal is the outcome of the call

  String childName() {
    return child.childName();
  }

  boolean isInUnit() {
    return mode.unit();
  }

  OutsideEffects effects() {
    if (effects == null) {
      effects = new OutsideEffects(reportEffect);
    }
    return effects;
  }

  private <T> CompletionStage<T> stageForCaller(CompletionStage<T> stage) {
    CompletableFuture<T> result = new CompletableFuture<>();
    var _ = stage.whenComplete((value, thrown) ->
        Futures.complete(result, value, thrown == null ? null : forCaller(thrown)));
    return result;
  }

  /** What the caller gets for the failure of a call that has been committed or rolled back. */
  private Throwable forCaller(Throwable thrown) {
    Throwable refusal = mode.unit() ? null : Refusals.within(thrown).orElse(null);
    if (refusal == null) {
      return thrown;
    }
    boolean hadEffect = keptEvents
        || changes.mayHaveKeptAny()
        || (!mode.readOnly() && Refusals.isUnobserved(refusal))
        || (effects != null && effects.exist());
    if (!hadEffect) {
      return thrown;
    }
    // The sender of a message counts a lasting refusal like any other exception of the handler.
    return receipt != null && receipt.isDelivery() && !DeliveryRules.isTransient(thrown)
        ? Refusals.marked(child.childName(), thrown)
        : Refusals.afterEffect(child.childName(), thrown);
  }

  // ---- for the transactions of the call

  @Nullable
  CallTransactions transactions() {
    return transactions;
  }

  HeldEvents.Batch events() {
    return events;
  }

  CallChanges changes() {
    return changes;
  }

  boolean isConcurrent() {
    return mode.concurrent();
  }

  void methodEnded(Method method, @Nullable Object result, @Nullable Throwable thrown) {
    ended = method;
    if (receipt != null) {
      receipt.methodEnded(method, result, thrown);
    }
  }

  boolean isDeliveredTo(Method method) {
    return receipt != null && receipt.isDelivery() && receipt.isOf(method);
  }

  void beginTransaction(boolean midCall) {
    for (CommitParticipant each : participants) {
      each.beginTransaction(midCall);
    }
  }

  /** Completes the ledger, which commits with the transaction. */
  void prepareLedger() {
    checkConditions();
    for (CommitParticipant each : participants) {
      each.prepareTransaction(ended);
    }
    if (receipt != null) {
      receipt.prepareTransaction();
    }
  }
}
