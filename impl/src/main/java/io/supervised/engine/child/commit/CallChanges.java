package io.supervised.engine.child.commit;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.snapshot.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one call to the state, the ledger and the events of its child. Takes the savepoint before the method, and afterwards a checkpoint or
 * a rollback. Used by one thread at a time.
 */
final class CallChanges {

  private final CommitContext child;
  private final CallMode mode;
  private final @Nullable ReceiptRecorder receipt;

  /** Null if the call is read-only. */
  private final @Nullable CallTransactions transactions;

  /** Whether the call creates its entity if it commits. */
  private final boolean creates;

  private final HeldEvents.Batch events;
  private final int ledgerChanges;

  /** The state before a call that is atomic or has a receipt. */
  private @Nullable Snapshot savepoint;

  /** The checkpoint before the call; null if the next one cannot show what it has changed. */
  private @Nullable Snapshot before;

  private boolean sharedTurn;
  private boolean corrected;
  private boolean committed;
  private boolean undone;

  CallChanges(
      CommitContext child,
      CallMode mode,
      @Nullable ReceiptRecorder receipt,
      @Nullable CallTransactions transactions) {
    this.child = child;
    this.mode = mode;
    this.receipt = receipt;
    this.transactions = transactions;
    StateKeeper keeper = child.keeper();
    this.creates = mode.creates() && child.creation().isPending();
    this.events = child.events().open(!mode.concurrent());
    this.ledgerChanges = keeper == null ? 0 : keeper.ledger().changes();
  }

  HeldEvents.Batch events() {
    return events;
  }

  /** Notes the state before the method; {@code keeper} is null if the child had none when the call began. */
  void begin(@Nullable StateKeeper keeper) {
    if (keeper != null
        && (mode.atomic() || receipt != null)
        && !mode.readOnly()
        && !isExemptFromRollback()) {
      savepoint = keeper.savepoint();
      if (savepoint == null) {
        throw ChildLog.LOG.noSavepoint(child.childName(), whyUnsaved(keeper));
      }
      before = savepoint;
    } else if (keeper != null
        && !mode.readOnly()
        && keeper.rules().hasCheckpoints()
        && keeper.isCurrent()) {
      before = keeper.checkpoint();
    }
  }

  /** Other calls may run from now on, before this one has ended. */
  void markTurnShared() {
    sharedTurn = true;
  }

  /** The call fails because the state row has not confirmed the reported outcome of its transaction. */
  void markCorrected() {
    corrected = true;
  }

  /** Whether the call may still be undone or lacks its receipt, so that no other call may take a checkpoint. */
  boolean needsTurn() {
    return mode.atomic() || receipt != null || (transactions != null && transactions.isUnsettled());
  }

  /**
   * A concurrent call of a bean without state has nothing of its own to undo, and must not undo what others add to the
   * ledger.
   */
  boolean isExemptFromRollback() {
    return mode.concurrent() && child.isStateless();
  }

  /** Whether the reply waits for replication. */
  boolean isDurable() {
    StateKeeper state = child.keeper();
    return state != null
        && (state.rules().replicatesEachCall()
            || creates
            || receipt != null
            || !events.isEmpty()
            || state.ledger().changes() != ledgerChanges);
  }

  /** The call, or a transaction in it, can no longer be undone. */
  void committed() {
    committed = true;
    if (creates && child.isLocked()) {
      child.creation().promise();
    } else if (creates) {
      child.creation().commit();
    }
  }

  boolean isCommitted() {
    return committed;
  }

  /** Whether the call was to create its entity, and no commit has done so. */
  boolean leavesEntityUncreated() {
    return creates && child.creation().isPending();
  }

  /** Whether a change may remain of a call that has failed. */
  boolean mayHaveKeptAny() {
    StateKeeper keeper = child.keeper();
    if (transactions != null && transactions.hasCommitted()) {
      return true;
    } else if (keeper == null || undone || mode.readOnly()) {
      return false;
    } else if (child.isStateless()) {
      return keeper.ledger().changes() != ledgerChanges;
    }
    // An equal state proves nothing if another call may have reversed the change.
    return !keeper.checkpoint().hasSameContent(before)
        || keeper.failure().isPresent()
        || !events.wasAlone();
  }

  /** Whether a failure of the method ends the activation. */
  boolean isCrash(Throwable thrown) {
    return !(isReversed(thrown) && thrown instanceof Exception)
        && (child.ending().isCrash(thrown) || isRefusal(thrown));
  }

  /** Fixes the checkpoint that the next activation starts from. */
  void freezeAfter(Throwable thrown) {
    StateKeeper keeper = child.keeper();
    if (keeper != null && transactions != null) {
      Snapshot target = transactions.rollbackTarget(thrown, true);
      if (target != null) {
        keeper.freezeAt(target);
      } else if (keeper.rules().hasCheckpoints()
          || mode.atomic()
          || isDurable()
          || isRefusal(thrown)
          || transactions.isUnsettled()) {
        keeper.freeze(); // an activation that is already stopping would save the half-changed state
      }
    }
  }

  /** Whether the bean could not add a reminder or message. Its other changes must not commit alone. */
  private boolean isRefusal(Throwable thrown) {
    StateKeeper keeper = child.keeper();
    return keeper != null && keeper.ledger().isRefusal(thrown);
  }

  /** Whether a failure returns the running instance to its state before the call. */
  private boolean isReversed(Throwable thrown) {
    return mode.atomic()
        || (corrected && !sharedTurn)
        || (isRefusal(thrown)
            && !sharedTurn
            && child.requireKeeper().isCurrent()
            && !child.hasConcurrentWriters());
  }

  /** Takes the checkpoint after the method, or rolls back what its failure or its transaction has undone. */
  void apply(@Nullable Object result, @Nullable Throwable thrown) {
    events.adopt();
    StateKeeper state = child.keeper();
    if (thrown != null && mode.atomic() && (state == null || transactions == null)) {
      events.rollBack(); // there is no state to undo
    }
    if (state == null) {
      return;
    }
    state.markUsed();
    if (transactions == null) {
      if (!mode.concurrent() && (state.ledger().changes() != ledgerChanges || !events.isEmpty())) {
        checkpoint(state);
      }
      return;
    }
    boolean reversed = thrown != null && isReversed(thrown);
    Snapshot target = transactions.rollbackTarget(thrown, reversed);
    if (reversed) {
      undo(state);
      return;
    } else if (target != null) {
      state.rollBack(target);
    }
    if (receipt != null && (target == null || thrown == null)) {
      receipt.commit(result, thrown, () -> state.hasState(requireNonNull(savepoint)));
      checkpoint(state);
    } else if (target == null) {
      checkpointWithoutReceipt(state);
    }
    if (target == null) {
      committed();
    }
  }

  private void undo(StateKeeper state) {
    events.rollBack();
    if (isExemptFromRollback()) {
      return;
    }
    undone = true;
    if (receipt != null && child.hasConcurrentWriters() && !state.hasState(state.checkpoint())) {
      // A rollback would discard their changes without their callers noticing.
      state.freeze();
      child.reload();
      return;
    }
    Snapshot committed = transactions == null ? null : transactions.lastCommitted();
    state.rollBack(
        committed != null ? committed : savepoint != null ? savepoint : state.checkpoint());
  }

  private void checkpointWithoutReceipt(StateKeeper state) {
    if (state.rules().isStateless() && !isDurable()) {
      return;
    }
    if (!mode.concurrent()) {
      checkpoint(state);
      return;
    }
    try {
      state.snapshotLock().runUnreserved(() -> checkpoint(state));
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw child.outcomeUnknown("the thread was interrupted before the checkpoint");
    }
  }

  private void checkpoint(StateKeeper state) {
    boolean reversible =
        !mode.concurrent() && !sharedTurn && state.isCurrent() && !child.hasConcurrentWriters();
    state.markStale();
    boolean saved;
    if (mode.atomic() || isDurable()) {
      saved = checkpointOrUndo(state, reversible);
    } else if (state.rules().hasCheckpoints() || child.ending().isStopping()) {
      // An unsaved state stays in the instance for as long as that runs.
      saved = checkpointOrRefuse(state, reversible)
          || !(child.ending().isStopping() || state.isFrozen());
    } else {
      saved = !state.isFrozen();
    }
    if (!saved) {
      throw child.outcomeUnknown(whyUnsaved(state));
    }
  }

  /**
   * Fails a call that leaves an unsupported value in the state; returns false for any other failure.
   *
   * @param reversible whether the checkpoint lacks only the changes of this call
   */
  private boolean checkpointOrRefuse(StateKeeper state, boolean reversible) {
    try {
      return state.takeCheckpoint();
    } catch (Exception | Error failed) {
      boolean unsupported = StateKeeper.isUnsupportedValue(failed);
      if (unsupported && reversible) {
        undo(state);
        throw ChildLog.LOG.rolledBack(child.childName(), failed.toString(), failed);
      }
      state.report(failed);
      if (unsupported) {
        throw child.outcomeUnknown(failed.toString());
      }
      return false;
    }
  }

  private boolean checkpointOrUndo(StateKeeper state, boolean reversible) {
    try {
      return state.takeCheckpoint();
    } catch (Exception | Error failed) {
      if (mode.atomic()
          || receipt != null
          || (reversible && StateKeeper.isUnsupportedValue(failed))) {
        undo(state);
        throw ChildLog.LOG.rolledBack(child.childName(), failed.toString(), failed);
      }
      state.freeze();
      child.ending().failState(failed);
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
