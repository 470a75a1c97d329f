package io.supervised.engine.child.commit;

import io.supervised.engine.child.commit.Transaction.Outcome;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.state.TransactionalWriter.RowWrite;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a transaction according to the state row that it has written. No report of the transaction manager can
 * replace it: after a lost connection, a manager may report a rollback for a commit, or a plain success for a rollback.
 *
 * @param reported the transaction as its manager sees it
 * @param inDoubt whether the row has given no answer, so that only the next activation can tell
 */
record RowVerdict(Transaction reported, boolean committed, boolean inDoubt) implements Transaction {

  /** Blocks. Ends the activation, without a further write, if the row gives no answer. */
  static RowVerdict read(
      CommitContext child, RowWrite write, Transaction reported, @Nullable Throwable thrown) {
    boolean interrupted = Thread.interrupted(); // the method may have left the flag set
    try {
      boolean succeeded = reported.outcome(thrown) == Outcome.COMMITTED;
      boolean committed = write.isCommitted(succeeded);
      if (committed && !succeeded) {
        ChildLog.LOG.commitMisreported(child.childName(), thrown);
      }
      return new RowVerdict(reported, committed, false);
    } catch (RuntimeException | Error unreadable) {
      child.requireKeeper().discard();
      child.reload();
      ChildLog.LOG.inDoubt(child.childName(), unreadable);
      return new RowVerdict(reported, false, true);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public Outcome outcome(@Nullable Throwable thrown) {
    return committed ? Outcome.COMMITTED : Outcome.ROLLED_BACK;
  }

  /** The exception that replaces the report of the transaction manager; null if that is right. */
  @Nullable
  RuntimeException correction(CommitContext child, @Nullable Throwable thrown) {
    if (inDoubt) {
      return child.unconfirmed(ChildLog.LOG.commitUnknown(child.childName()));
    } else if (reported.outcome(thrown) == outcome(thrown)) {
      return null;
    }
    return committed
        ? child.unconfirmed(ChildLog.LOG.committedDespiteFailure(child.childName()))
        : ChildLog.LOG.notCommitted(child.childName(), thrown);
  }
}
