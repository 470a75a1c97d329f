package io.supervised.engine.child.commit;

import io.supervised.NotExecutedException;
import io.supervised.StoreOutcomeUnknownException;
import io.supervised.SupervisedException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 1600 to 1649, and 1051. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface CommitLog extends BasicLogger {
  CommitLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), CommitLog.class, "io.supervised.child");

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 1600,
      value =
          "The state of child '%s' cannot be saved. Until it can, the child is not passivated, moved or restarted, and a crash or"
              + " a shutdown can lose its changes since the last good snapshot. Correct the cause below")
  void unsaved(String child, @Cause Throwable cause);

  @Message(
      id = 1601,
      value =
          "The call to child '%s' did not run: it is @Atomic, keyed or a delivery, and the present state cannot be saved for a rollback (%s). Correct the state")
  NotExecutedException noSavepoint(String child, String cause);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 1602,
      value =
          "A transaction of child '%s' rolled back, but its state keeps the changes, because it could not be saved before the"
              + " transaction. See SUPV01600 for the cause")
  void notRolledBack(String child);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 1603,
      value =
          "A @BeforeLastSnapshot method of child '%s' failed. The state from before the method is saved. Correct the cause below")
  void callbackFailed(String child, @Cause Throwable cause);

  @Message(
      id = 1604,
      value =
          "A transaction of child '%s' rolled back, and the method cannot continue, because Stateful.restore did not reset the"
              + " state of the running instance. Make restore replace the state instead of adding to it")
  IllegalStateException notRestoredInPlace(String child);

  @Message(
      id = 1605,
      value =
          "The call to child '%s' was rolled back, because the state that it left cannot be saved (%s). Correct the state")
  SupervisedException rolledBack(String child, String cause, @Cause Throwable failure);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 1606,
      value =
          "The outcome of a transaction of child '%s' cannot be read from its state row. The child restarts from that row. Check the database")
  void inDoubt(String child, @Cause Throwable cause);

  @Message(
      id = 1051,
      value =
          "The call to child '%s' ran, but the store has not confirmed its state (supervised.store.on-failure=refuse)."
              + " The change may be lost if all nodes stop before the store recovers. Repeat the call only if it is idempotent")
  StoreOutcomeUnknownException notStored(String child);
}
