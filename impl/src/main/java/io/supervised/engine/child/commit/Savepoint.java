package io.supervised.engine.child.commit;

import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A point in an atomic call to which an interceptor can return while the call continues. Used in the child's turn. */
public final class Savepoint {

  private final CommitContext child;
  private final CallCommit call;
  private final CallTransactions transactions;
  private final OutsideEffects effects;
  private final int number;
  private final @Nullable Snapshot state;
  private final @Nullable Snapshot committed;
  private final int events;
  private final boolean inTransaction;
  private final TaskMark tasks;
  private @Nullable TaskMark withdrawn;

  Savepoint(
      CommitContext child,
      CallCommit call,
      CallTransactions transactions,
      @Nullable Snapshot state) {
    this.child = child;
    this.call = call;
    this.transactions = transactions;
    this.effects = call.effects();
    this.number = effects.nextSavepoint();
    this.state = state;
    this.committed = transactions.lastCommitted();
    this.events = call.events().size();
    this.inTransaction = transactions.isUnsettled();
    this.tasks = child.markTasks();
  }

  /** Whether the call has changed its state, ledger or tasks since, or fired an event. Takes a snapshot. */
  public boolean hasChanged() {
    return call.events().size() != events
        || tasks.hasChanged()
        || state == null
        || !transactions.untracked(() -> child.requireKeeper().hasState(state));
  }

  /** Whether the call has had {@link OutsideEffects} since; {@code mayChange} tells which methods count. */
  public boolean hasOutsideEffects(Predicate<OutsideEffects.Callee> mayChange) {
    return effects.existUnkeyedAfter(number, mayChange);
  }

  /**
   * Undoes all that no transaction has committed since; false if the instance cannot be reset, or the call has ended.
   */
  @SuppressWarnings("ReferenceEquality") // a commit that changes anything has a snapshot of its own
  public boolean rollBack() {
    if (call.events().isClosed() || (transactions.isUnsettled() && !inTransaction)) {
      return false;
    }
    Snapshot target =
        transactions.lastCommitted() == committed ? state : transactions.lastCommitted();
    call.events().rollBackTo(events);
    withdrawn = child.markTasks();
    tasks.restore();
    return target != null
        && transactions.untracked(() -> child.requireKeeper().restoreInPlace(target));
  }

  /** Reverts what {@link #rollBack} has done to the tasks, which outlast a call that fails as a whole. */
  public void reinstateTasks() {
    Optional.ofNullable(withdrawn).ifPresent(TaskMark::restore);
  }
}
