package io.supervised.engine.child.commit;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.Snapshot;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Checkpoints or undoes what one call has changed in the state and the ledger. Used by one thread at a time. */
final class CallChanges {
  private final CommitContext child;
  private final @Nullable ReceiptRecorder receipt;
  private final int ledgerChanges;
  private final CallMode mode;

  /** Whether the call creates its entity if it commits. */
  private final boolean creates;

  private final HeldEvents.Batch events;

  /** Null if the call is read-only. */
  private final @Nullable CallTransactions transactions;

  /** The state before a call that is atomic or has a receipt. */
  private @Nullable Snapshot savepoint;

  /** Whether other calls may have run since this one began. */
  private boolean sharedTurn;

  CallChanges(CommitContext child, CallMode mode, @Nullable ReceiptRecorder receipt) {
    this.child = child;
    StateKeeper keeper = child.keeper();
    this.mode = mode;
    this.creates = mode.creates() && child.creation().isPending();
    this.events = child.events().open(!mode.concurrent());
    this.receipt = receipt;
    this.ledgerChanges = keeper == null ? 0 : keeper.ledger().changes();
    this.transactions = mode.readOnly() ? null : new CallTransactions(child, this, mode.atomic());
  }

  @Nullable
  CallTransactions transactions() {
    return transactions;
  }

  HeldEvents.Batch events() {
    return events;
  }

  /** Whether the call may still be undone or lacks its receipt, so that no other call may take a checkpoint. */
  boolean needsTurn() {
    return mode.atomic() || receipt != null || (transactions != null && transactions.isUnsettled());
  }

  void shareTurn() {
    sharedTurn = true;
  }

  /** A concurrent call of a bean without state has nothing of its own to undo, and must not undo what others add to the ledger. */
  boolean isExemptFromRollback() {
    return mode.concurrent() && child.isStateless();
  }

  boolean isConcurrent() {
    return mode.concurrent();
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

  void methodEnded(Method method, @Nullable Object result, @Nullable Throwable thrown) {
    if (receipt != null) {
      receipt.methodEnded(method, result, thrown);
    }
  }

  void prepareReceipt() {
    if (receipt != null) {
      receipt.prepareTransaction();
    }
  }

  /** Releases the snapshots, and discards the events and the entity that the call has not committed. */
  void end() {
    events.close();
    if (receipt != null) {
      child.requireKeeper().snapshotLock().release();
    }
    if (creates && child.creation().isPending()) {
      child.terminate(); // if that fails, it ends as an idle child
    }
  }

  /** The call, or a transaction in it, can no longer be undone. */
  void committed() {
    if (creates) {
      child.creation().commit();
    }
  }

  void begin() {
    StateKeeper keeper = child.keeper();
    if (receipt != null) {
      child.requireKeeper().snapshotLock().reserve();
    }
    if (keeper != null
        && (mode.atomic() || receipt != null)
        && !mode.readOnly()
        && !isExemptFromRollback()) {
      savepoint = keeper.savepoint();
      if (savepoint == null) {
        throw ChildLog.LOG.noSavepoint(child.childName(), whyUnsaved(keeper));
      }
    }
  }

  /** Whether a failure of the method ends the activation. */
  boolean isCrash(Throwable thrown) {
    return !(isReversed(thrown) && thrown instanceof Exception)
        && (child.isCrash(thrown) || isRefusal(thrown));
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
        || (isRefusal(thrown)
            && !sharedTurn
            && child.requireKeeper().isCurrent()
            && !child.hasConcurrentWriters());
  }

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
      saved = checkpointOrUndo(state);
    } else if (state.rules().hasCheckpoints() || child.isStopping()) {
      // An unsaved state stays in the instance for as long as that runs.
      saved = checkpointOrRefuse(state, reversible) || !(child.isStopping() || state.isFrozen());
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

  private boolean checkpointOrUndo(StateKeeper state) {
    try {
      return state.takeCheckpoint();
    } catch (Exception | Error failed) {
      if (mode.atomic() || receipt != null) {
        undo(state);
        throw ChildLog.LOG.rolledBack(child.childName(), failed.toString(), failed);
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
