package io.supervised.engine.child.commit;

import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A point in an atomic call to which an interceptor or a failed unit can return while the call continues. Used in the child's turn. */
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

  /** Whether the call has had {@link OutsideEffects} since, which a repetition would have again. */
  public boolean hasOutsideEffects() {
    return effects.existUnkeyedAfter(number);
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

  /**
   * As {@link #rollBack}, for a method that continues with the objects that it has. The rollback replaces those of the
   * state, so the call fails with the refusal if it then changes one of the old ones, or if the rollback has failed.
   */
  public void rollBackInMethod(Supplier<RuntimeException> refusal) {
    BooleanSupplier lostChange = child.requireKeeper().watchObjects();
    boolean undone = rollBack();
    call.requireAtCommit(() -> {
      if (!undone || lostChange.getAsBoolean()) {
        throw refusal.get();
      }
    });
  }

  /** Reverts what {@link #rollBack} has done to the tasks, which outlast a call that fails as a whole. */
  public void reinstateTasks() {
    Optional.ofNullable(withdrawn).ifPresent(TaskMark::restore);
  }
}
