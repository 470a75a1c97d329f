package io.supervised.engine.child.commit;

import io.supervised.OutcomeUnknownException;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.state.TransactionalWriter;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.lang.reflect.Method;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the kept state follow the transactions of one call, which run one after another. The container integration finds it through
 * {@link #current} and reports each transaction. Used by one thread at a time.
 */
public final class CallTransactions {

  private final CommitContext child;
  private final CallCommit call;
  private final boolean atomic;
  private @Nullable Transaction open;
  private @Nullable Snapshot savepoint;
  private @Nullable Snapshot lastCommitted;
  private boolean reentered;
  private boolean anyCommitted;

  /** The write of the open transaction to the state row, until its outcome is read. */
  private TransactionalWriter.@Nullable RowWrite prepared;

  /** The outcome of the last such write, for as long as it can affect what the caller gets. */
  private @Nullable RowVerdict verdict;

  CallTransactions(CommitContext child, CallCommit call, boolean atomic) {
    this.child = child;
    this.call = call;
    this.atomic = atomic;
  }

  /** The transactions of the call that runs on this thread; null if there is none, or it is read-only. */
  public static @Nullable CallTransactions current() {
    CallCommit running = CallCommit.running();
    CallTransactions current = running == null ? null : running.transactions();
    return current == null || current.reentered ? null : current;
  }

  private StateKeeper keeper() {
    return child.requireKeeper();
  }

  /** Whether this thread runs a call of the child that will commit changes of its ledger. */
  @SuppressWarnings("ReferenceEquality")
  public static boolean isInCallOf(CommitContext child) {
    CallTransactions current = current();
    return current != null && current.child == child;
  }

  /** Whether this thread runs a concurrent call of the child that can be rolled back, which would also undo the changes of others. */
  @SuppressWarnings("ReferenceEquality")
  public static boolean isInReversibleConcurrentCallOf(CommitContext child) {
    CallTransactions current = current();
    return current != null
        && current.child == child
        && current.call.isConcurrent()
        && (current.atomic || current.isActive());
  }

  /** Such a bean may run in the transaction of a local caller. */
  public boolean isOfStatelessBean() {
    return child.isStateless();
  }

  /** A transactional method has ended, and {@link #prepare} follows. If it is the called one, its transaction commits the outcome with the receipt. */
  public void methodEnded(Method method, @Nullable Object result, @Nullable Throwable thrown) {
    call.methodEnded(method, result, thrown);
    if (open != null && thrown != null) {
      open.methodThrew(thrown);
    }
  }

  /** Whether the call delivers a reminder or a reliable message to this method. */
  public boolean isDeliveredTo(Method method) {
    return call.isDeliveredTo(method);
  }

  /** Whether any exception of the method must roll its transaction back. */
  public boolean isAtomic() {
    return atomic;
  }

  /** Whether a transaction of this call is active, so that another one is nested in it. */
  public boolean isActive() {
    return open != null && open.outcome(null) == Transaction.Outcome.ACTIVE;
  }

  /**
   * A transaction has begun.
   *
   * @param midCall whether the method may have changed the state before
   */
  public void begin(Transaction transaction, boolean midCall) {
    call.beginTransaction(midCall);
    settle(null);
    call.events().beginTransaction(midCall);
    if (!call.changes().isExemptFromRollback()) {
      withoutTracking(() -> savepoint = midCall ? presentState() : keeper().savepoint());
    }
    open = transaction;
  }

  /** Whether the child has a state, and this call has it to itself. */
  public boolean ownsState() {
    return !call.isConcurrent() && !child.isStateless() && !child.hasConcurrentWriters();
  }

  /** Copies the arguments of the call, unless they are immutable. */
  public @Nullable Object[] copyOf(@Nullable Object[] arguments) {
    return keeper().copyOfArguments(arguments);
  }

  /** Whether a part of the call can be rolled back. */
  public boolean hasSavepoints() {
    return atomic && !call.isConcurrent() && !child.isStateless();
  }

  /** Takes a snapshot only if the call may have changed the state, as for {@link #begin}. */
  public Savepoint savepoint(boolean midCall) {
    return new Savepoint(
        child, call, this, midCall ? untracked(this::presentState) : keeper().checkpoint());
  }

  /** Not a checkpoint: a crash must not keep half of a call. */
  private @Nullable Snapshot presentState() {
    try {
      return keeper().snapshot();
    } catch (Exception | Error unsaved) {
      return null;
    } // reported if the transaction rolls back
  }

  /** The transaction is about to commit. Throws, and so prevents that, if the call would be undone afterwards. */
  public void prepare() {
    if (call.changes().isExemptFromRollback()) {
      return;
    }
    if (keeper().isFrozen()) {
      throw child.outcomeUnknown(WriteOutcome.ACTIVATION_ENDED.description());
    }
    child.awaitOutput();
    call.prepareLedger();
    if (atomic || call.changes().isDurable()) {
      withoutTracking(this::prepareState);
    }
  }

  private void prepareState() {
    Snapshot state;
    try {
      state = keeper().snapshot();
    } catch (Exception failed) {
      throw ChildLog.LOG.rolledBack(child.childName(), failed.toString(), failed);
    }
    if (keeper().replication().writer() instanceof TransactionalWriter row) {
      // Otherwise a concurrent read would write the old state with a later version.
      keeper().replication().writeAndAwait();
      prepared = row.writeInTransaction(state);
    }
  }

  private Transaction.Outcome outcome(@Nullable Throwable thrown) {
    if (thrown != null || !isActive()) {
      readVerdict(thrown);
    }
    return open == null ? Transaction.Outcome.ACTIVE : open.outcome(thrown);
  }

  private void readVerdict(@Nullable Throwable thrown) {
    if (open != null && prepared != null) {
      verdict = RowVerdict.read(child, prepared, open, thrown);
      open = verdict;
      prepared = null;
    }
  }

  /** The method or its stage has ended. Returns the exception that replaces a misleading result or exception, or null. */
  @Nullable
  RuntimeException correction(@Nullable Throwable thrown) {
    readVerdict(thrown);
    return verdict == null || thrown instanceof Error || (verdict.committed() && thrown == null)
        ? null
        : verdict.correction(child, thrown);
  }

  /** Whether the database may have committed a transaction of which this activation will not learn. */
  boolean isInDoubt() {
    return verdict != null && verdict.inDoubt();
  }

  /**
   * Applies the outcome of a completed transaction while the call continues. Throws if the instance cannot be rolled
   * back, or the state row does not confirm the report of the transaction manager. If the transaction may have committed
   * nevertheless, each later one of the call fails too, because it could be a repetition.
   *
   * @param thrown what the commit has thrown, if that is known
   */
  public void settle(@Nullable Throwable thrown) {
    applyOutcome(thrown);
    if (verdict == null) {
      return;
    }
    RuntimeException correction = verdict.correction(child, thrown);
    if (!(correction instanceof OutcomeUnknownException)) {
      verdict = null;
    }
    if (correction != null) {
      throw correction;
    }
  }

  private void applyOutcome(@Nullable Throwable thrown) {
    withoutTracking(() -> {
      Snapshot target = rollbackTarget(thrown, true);
      if (target != null) {
        if (!keeper().restoreInPlace(target)) {
          throw ChildLog.LOG.notRestoredInPlace(child.childName());
        }
        open = null;
      }
    });
  }

  /**
   * The state to return to if the last transaction has rolled back, or null.
   *
   * @param mayFail whether the call has failed or still can, which must not undo a committed transaction
   */
  @Nullable
  Snapshot rollbackTarget(@Nullable Throwable thrown, boolean mayFail) {
    Transaction.Outcome outcome = outcome(thrown);
    if (outcome == Transaction.Outcome.COMMITTED) {
      call.events().keep();
      call.changes().committed();
      anyCommitted = true;
    } else if (outcome == Transaction.Outcome.ROLLED_BACK) {
      call.events().rollBackTransaction();
    }
    if (call.changes().isExemptFromRollback()) {
      return null;
    }
    if (outcome == Transaction.Outcome.COMMITTED) {
      open = null;
      if (mayFail) {
        saveCommitted();
      }
    } else if (outcome == Transaction.Outcome.ROLLED_BACK) {
      if (savepoint == null) {
        open = null;
        ChildLog.LOG.notRolledBack(child.childName());
      }
      return savepoint;
    }
    return null;
  }

  private void saveCommitted() {
    keeper().markUsed();
    keeper().markStale();
    lastCommitted = keeper().savepoint();
    if (call.changes().isDurable()) {
      var _ = keeper().replication().write();
    }
  }

  boolean hasCommitted() {
    return anyCommitted;
  }

  /** Whether the outcome of a transaction has yet to be applied. */
  boolean isUnsettled() {
    return open != null;
  }

  /** The state at the last commit, if the call continued or failed after one. */
  @Nullable
  Snapshot lastCommitted() {
    return lastCommitted;
  }

  /** The container intercepts {@code Stateful.snapshot} and {@code restore} like the method of the call. */
  private void withoutTracking(Runnable stateAccess) {
    var _ = untracked(() -> {
      stateAccess.run();
      return true;
    });
  }

  <V extends @Nullable Object> V untracked(Supplier<V> stateAccess) {
    reentered = true;
    try {
      return stateAccess.get();
    } finally {
      reentered = false;
    }
  }
}
