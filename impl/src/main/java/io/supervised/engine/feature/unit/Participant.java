package io.supervised.engine.feature.unit;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.base.thread.TaskClock;
import io.supervised.engine.child.activation.CallFilter;
import io.supervised.engine.child.activation.Invocation;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.RecordMethods;
import io.supervised.engine.child.commit.CallCommit;
import io.supervised.engine.child.commit.ChangeProbe;
import io.supervised.engine.child.commit.CommitParticipant;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.commit.TaskMark;
import io.supervised.engine.child.commit.UnitLock;
import io.supervised.engine.child.delivery.DeliveryContext;
import io.supervised.engine.child.entity.CreatingMethods;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.ledger.ReceiptKind;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Reservation;
import io.supervised.engine.child.state.StateRevisions;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.child.unit.OpenUnit;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.child.unit.UnitRequest;
import io.supervised.engine.child.unit.UnitRequest.Kind;
import io.supervised.engine.child.unit.Verdict;
import io.supervised.engine.feature.unique.UniqueValues;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the joined calls of one activation, and holds its lock until the unit ends. It never decides alone, unless it is
 * the coordinator of an ordinary bean's unit. The lock changes only in the entity's turn. Thread-safe.
 */
final class Participant {

  private static final long ASK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LiveChild child;
  private final DeliveryContext context;
  private final StateKeeper keeper;
  private final NodeUnits node;
  private final UniqueValues values;
  private final @Nullable InboxReplies inbox;
  private volatile @Nullable Hold hold;

  /** The scope of the joined call that runs, until an abort has been passed on to its entities. */
  private final AtomicReference<@Nullable UnitScope> running = new AtomicReference<>();

  /** The unique values from before the lock. */
  private Map<String, String> committed = Map.of();

  private static final class Hold {
    /** Whether the coordinator checks the present unique values. */
    volatile boolean reportedValues;

    /** Null until this activation runs a call of the unit. */
    @Nullable
    TaskMark tasks;

    /** Ends the announcement of its change to readers. */
    Runnable withdrawal = () -> {};

    final UnitLock lock;
    final Instant since = TaskClock.current().now();

    /** When the outcome is overdue, by {@link TaskClock#nanoTime}. */
    volatile long due;

    volatile boolean asking;

    /** When the caller of the unit stops waiting, by {@link TaskClock#nanoTime}. That of an inherited lock is unknown. */
    long deadline = TaskClock.current().nanoTime();

    /** Whether the entity had deleted itself before the unit, and still delivers its last messages. */
    final boolean ended;

    /** Whether a lookup has locked such an entity, so that a call could not wait for its end. */
    volatile boolean foundEnded;

    Hold(UnitLock lock, long waitNanos, boolean ended) {
      this.ended = ended;
      this.lock = lock;
      this.due = TaskClock.current().nanoTime() + waitNanos;
    }
  }

  Participant(
      LiveChild child,
      StateKeeper keeper,
      NodeUnits node,
      UniqueValues values,
      @Nullable InboxReplies inbox) {
    this.child = child;
    this.context = child.commitContext();
    this.keeper = keeper;
    this.node = node;
    this.values = values;
    this.inbox = inbox;
    UnitLock inherited = keeper.unitLock();
    if (inherited != null) {
      begin(inherited, 0);
    }
  }

  private String name() {
    return child.plan().name();
  }

  boolean isLocked() {
    return hold != null;
  }

  boolean holds(UnitId id) {
    Hold present = hold;
    return present != null && present.lock.id().equals(id);
  }

  Optional<OpenUnit> open() {
    return Optional.ofNullable(hold)
        .map(present ->
            new OpenUnit(present.lock.id(), name(), false, List.of(name()), present.since));
  }

  private void begin(UnitLock lock, long waitNanos) {
    hold = new Hold(lock, waitNanos, child.isTerminating());
    child.mailbox().reserve(new Reservation(lock.id(), !lock.isInherited(), false));
  }

  /** Runs a joined call in the entity's turn. Returns its vote, or a stage of that, once the intent is replicated. */
  Object join(Invocation invocation, CallFilter.Next next)
      throws IllegalAccessException, InvocationTargetException {
    Delivery call = invocation.delivery();
    Method method = invocation.method();
    JoinedCall joined = requireNonNull(call.joins());
    UnitScope scope = new UnitScope(joined, node);
    boolean creates = !context.creation().permitsWrites()
        && CreatingMethods.existIn(child.bean().type())
        && !RecordMethods.declares(method);
    UnitLock lock = hold == null ? acquire(call, joined) : requireNonNull(keeper.unitLock());
    ChangeProbe probe = ChangeProbe.beforeCall(context);
    JoinedCommit part = new JoinedCommit(
        scope, lock, method, call.identity() == null && invocation.mode().readOnly());
    running.set(scope);
    try {
      Object result = invoke(invocation.with(part, invocation.mode().inUnit(false)), next);
      boolean changed = creates || probe.hasChanged();
      if (joined.id().coordinator().equals(name())
          && (changed || (lock.creates() && context.creation().permitsWrites()))) {
        // A coordinator writes no intent from which readers would learn of its change.
        requireNonNull(hold).withdrawal = child
            .plan()
            .state()
            .revisions()
            .announce(new StateRevisions.Change(joined.id()::label, child.isTerminating()));
      }
      List<Footprint.Note> notes = notes(call, part, changed);
      return result instanceof CallCommit.HeldReply held
          ? held.thenApply(value -> scope.vote(name(), changed, notes, value).encode())
          : scope.vote(name(), changed, notes, result).encode();
    } catch (IllegalAccessException | InvocationTargetException | RuntimeException | Error failed) {
      // The failure carries no vote, so only this entity knows whom it has called.
      node.abort(joined.id(), scope.entities());
      var _ = end(false);
      scope.checkRepeatableAfter(
          failed instanceof InvocationTargetException ? requireNonNull(failed.getCause()) : failed);
      throw failed;
    } finally {
      running.set(null);
    }
  }

  /** Whether the entity does not exist yet, but has inherited the outbox of a deleted one. */
  boolean isUncreatedSuccessor() {
    return context.creation().isPending() && keeper.ledger().get().life().successions() > 0;
  }

  private @Nullable Object invoke(Invocation call, CallFilter.Next next)
      throws IllegalAccessException, InvocationTargetException {
    Method method = call.method();
    Hold present = requireNonNull(hold);
    if (RecordMethods.declares(method)) {
      present.foundEnded |= present.ended;
      return method.invoke(
          new LockedRecord(child, keeper, !context.creation().permitsWrites()), call.arguments());
    } else if (present.foundEnded) {
      throw UnitConflictException.interrupted("entity '" + name() + "' is still ending");
    } else if (child.isTerminating() && !present.ended) {
      throw UnitLog.LOG.deletedInUnit(name());
    }
    return next.invoke(call);
  }

  /** Completes the footprint of a joined call. */
  private List<Footprint.Note> notes(Delivery call, JoinedCommit part, boolean changed) {
    Footprint footprint = part.scope.footprint();
    if (changed) {
      footprint.add(Footprint.Kind.CHANGED, name());
    }
    if (call.identity() instanceof CallIdentity.Keyed key) {
      footprint.cover(key);
      footprint.keyed(name(), key, !part.ran);
    }
    return footprint.notes();
  }

  private UnitLock acquire(Delivery call, JoinedCall joined) {
    boolean coordinates = joined.id().coordinator().equals(name());
    if (coordinates && !joined.opens()) {
      throw UnitConflictException.interrupted("its coordinator '" + name() + "' has ended it");
    } else if (isUncreatedSuccessor()) {
      // An abort would delete the outbox that it has inherited.
      throw UnitConflictException.interrupted("entity '" + name() + "' is being replaced");
    } else if (!call.countsAsUse()
        && !child.isTerminating()
        && !context.creation().isPending()
        && child.life().hasNothingToRetain()) {
      throw UnitConflictException.interrupted("entity '" + name() + "' is expiring");
    } else if (call.identity() != null
        || !keeper.ledger().get().log(ReceiptKind.KEY).isEmpty()) {
      // A later call of the unit may have a key, and an abort could not undo a compaction.
      child.ledger().compactKeys();
    }
    committed = values.committed();
    UnitLock lock = keeper.lock(joined.id());
    if (coordinates) {
      lock.abstain(); // a successor knows no decision, and so aborts
    }
    begin(lock, coordinates ? TimeUnit.MILLISECONDS.toNanos(joined.millisLeft()) : ASK_NANOS);
    requireNonNull(hold).tasks = context.markTasks();
    requireNonNull(hold).deadline += TimeUnit.MILLISECONDS.toNanos(joined.millisLeft());
    return lock;
  }

  private final class JoinedCommit implements CommitParticipant {
    private final UnitScope scope;
    private final UnitLock lock;
    private final Method called;
    private final boolean readOnly;
    private boolean ran;

    JoinedCommit(UnitScope scope, UnitLock lock, Method called, boolean readOnly) {
      this.readOnly = readOnly;
      this.scope = scope;
      this.lock = lock;
      this.called = called;
    }

    @Override
    public @Nullable Object invoke(CallCommit.Body method)
        throws IllegalAccessException, InvocationTargetException {
      ran = true;
      try {
        Object result = scope.run(
            child, called, readOnly ? () -> values.read(method, before -> reportValues()) : method);
        if (result instanceof CompletionStage) {
          throw UnitLog.LOG.cannotInclude("an asynchronous method of child '" + name() + "'");
        }
        if (!readOnly) {
          reportValues();
        }
        return result;
      } catch (IllegalAccessException
          | InvocationTargetException
          | RuntimeException
          | Error failed) {
        lock.abstain();
        throw failed;
      }
    }

    private void reportValues() {
      scope.changed(values.since(committed));
      requireNonNull(hold).reportedValues = true;
    }

    @Override
    public void beginTransaction(boolean midCall) {
      throw scope.failed(UnitLog.LOG.foreignTransaction(name()));
    }
  }

  /**
   * Applies or drops the changes of the unit that holds the entity, in its turn. Later calls need not wait for the
   * write, because theirs follow it.
   *
   * @return completes with whether the record is replicated
   */
  CompletionStage<Boolean> end(boolean commit) {
    Runnable withdrawal = requireNonNull(hold).withdrawal;
    if (!commit) {
      withdrawal.run();
      Optional.ofNullable(requireNonNull(hold).tasks).ifPresent(TaskMark::restore);
    }
    UnitLock lock = requireNonNull(hold).lock;
    boolean absent = !context.creation().permitsWrites();
    if (lock.creates() && (!commit || (absent && keeper.ledger().get().units().isEmpty()))) {
      return discardEntity();
    } else if (absent) { // it must store the decision, and ends once that is applied
      keeper.amendUnwritten(LockedRecord::ofAbsent);
    }

    if (!keeper.unlock(commit)) {
      return CompletableFuture.completedStage(false);
    }
    if (commit) {
      context.creation().commit();
      if (requireNonNull(hold).reportedValues) {
        values.confirm();
      }
    }
    resumeDeliveries();
    long deadline = requireNonNull(hold).deadline;
    List<PendingMessage> due =
        inbox != null && commit ? inbox.dueReminders(child.now()) : List.of();
    CompletableFuture<WriteOutcome> write = keeper.replication().write();
    boolean neverExisted =
        absent || (lock.creates() && lock.isInherited() && child.isTerminating());
    context.events().endUnit(commit && !neverExisted ? write : null);
    hold = null;
    child.mailbox().cancelReservation();
    return write.thenApply(outcome -> {
      withdrawal.run();
      if (inbox != null && outcome.isSafe()) {
        inbox.committed(
            lock.id(),
            due,
            lock.isInherited() ? Long.MAX_VALUE : deadline - TaskClock.current().nanoTime());
      }
      return outcome.isSafe();
    });
  }

  /** Prepares the delivery of the reminders and messages that the record has brought. */
  private void resumeDeliveries() {
    if (child.usedLedger().isEmpty()
        && (child.currentLedger().backlog().size() > 0 || child.isTerminating())) {
      child.ledger().scheduler().saveSoon();
    }
  }

  /** The reservation remains, so that the waiting calls go to the next entity. */
  private CompletionStage<Boolean> discardEntity() {
    keeper.discard();
    return context.requestTermination().thenApply(terminated -> {
      if (!terminated) {
        context.reload();
      }
      return terminated;
    });
  }

  /** Ends the unit if it still holds the entity in its turn, and otherwise continues with the alternative. */
  CompletionStage<Verdict> settle(
      UnitId id, boolean commit, Supplier<CompletionStage<Verdict>> otherwise) {
    Verdict outcome = commit ? Verdict.COMMITTED : Verdict.ABORTED;
    if (!holds(id)) {
      return otherwise.get();
    } else if (!commit) {
      passOnAbort(id);
    }
    Supplier<CompletionStage<Verdict>> work = () -> holds(id)
        ? end(commit).thenApply(safe -> safe ? outcome : Verdict.UNDECIDED)
        : otherwise.get();
    UnitTask task = new UnitTask(child, work, Verdict.UNDECIDED, new CompletableFuture<>());
    if (!commit || !Batch.runAtEnd(() -> commitHere(task))) {
      child.enqueue(task);
    }
    return task.result();
  }

  /** Until the running call has voted, only this entity knows whom it has called. */
  private void passOnAbort(UnitId id) {
    UnitScope scope = running.get();
    // The coordinator of an ordinary bean's unit decides an abort only in its turn.
    if (scope != null
        && scope.id().equals(id)
        && !id.coordinator().equals(name())
        && running.compareAndSet(scope, null)) {
      var _ = scope.failed(UnitConflictException.interrupted("its coordinator has ended it"));
      node.execute(() -> node.abort(id, scope.entities()));
    }
  }

  /** Saves waking a worker. This thread must not block or run code of the application. */
  private void commitHere(UnitTask task) {
    // A write can end its batch under this monitor, and must not be overtaken.
    if (Thread.holdsLock(keeper.replication()) || !child.mailbox().enterToSettle()) {
      child.enqueue(task);
      return;
    }
    try {
      if (child.isRunning() && child.hasRunPermit() && commitsByWriteAlone()) {
        task.run();
      } else {
        child.enqueue(task);
      }
    } finally {
      child.mailbox().leave();
    }
  }

  /**
   * Whether the instance has the state of the unit, and no creation or initial value depends on the commit. The write
   * then reads nothing, because this activation has already written the intent.
   */
  private boolean commitsByWriteAlone() {
    UnitLock lock = keeper.unitLock();
    boolean checked = keeper.replication().provisional() == null;
    return lock != null && !lock.isInherited() && !lock.creates() && checked;
  }

  /** Asks for an outcome that is overdue. To be called periodically. */
  void sweep() {
    Hold present = hold;
    if (present == null || present.asking || TaskClock.current().nanoTime() - present.due < 0) {
      return;
    }
    present.asking = true;
    UnitId id = present.lock.id();
    CompletionStage<Verdict> answer = id.coordinator().equals(name())
        ? Verdict.ABORTED.now()
        : node.send(id.coordinator(), new UnitRequest(Kind.ASK, id));
    var _ = answer
        .thenCompose(verdict -> verdict == Verdict.UNDECIDED
            ? verdict.now()
            : settle(id, verdict == Verdict.COMMITTED, verdict::now))
        .whenComplete((verdict, failed) -> {
          present.due = TaskClock.current().nanoTime() + ASK_NANOS;
          present.asking = false;
        });
  }
}
