package io.supervised.engine.segment;

import io.supervised.NotExecutedException;
import io.supervised.RestartLimit;
import io.supervised.StateUnavailableException;
import io.supervised.StoreOutcomeUnknownException;
import io.supervised.SupervisedException;
import io.supervised.engine.base.failure.FailureReason;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about supervision. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface SegmentLog extends BasicLogger {

  SegmentLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), SegmentLog.class, "io.supervised.segment");

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 350,
      value = "The registry entries of segment %d could not be read; its children do not run until"
          + " a retry succeeds. The data grid may be recovering from a node failure")
  void notLoaded(int segment, @Cause Throwable cause);

  // 351 is retired

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 354,
      value = "Child '%s' is given up: it exceeded its limit of %s. Last reason: %s. It does not"
          + " run until Supervisor.restartChild is called or a node joins")
  void givenUp(String child, RestartLimit limit, String reason);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 355,
      value = "Child '%s' is given up: %s. It does not run until Supervisor.restartChild is called"
          + " for any child of the group, or a node joins")
  void givenUpWithGroup(String child, String reason);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(id = 352, value = "Internal error while supervising children. Please report this")
  void failed(@Cause Throwable cause);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 353,
      value = "Internal error while starting child '%s'; the start will be retried. Check the"
          + " thread limit and free memory")
  void notStarted(String child, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 356,
      value =
          "The registry entry of child '%s' was written by a newer version and cannot be read. The entry is"
              + " unchanged, the child does not run here, and operations on it wait. Upgrade or stop this node while a"
              + " newer node is a member, which then takes over")
  void unread(String child);

  @Message(
      id = 357,
      value =
          "The passivated children of segment %d cannot be read, because the store is unavailable. See the problem list for the cause")
  StateUnavailableException archiveUnavailable(int segment);

  @Message(
      id = 1850,
      value =
          "The state row of child '%s' was not written, because this activation has ended or a later one has claimed the row. Repeat the call. If it keeps failing, check whether a second cluster with the same name uses this database")
  SupervisedException fenced(String child);

  @Message(
      id = 1851,
      value =
          "The state row of child '%s' cannot be read or written: %s. Check the database of supervised.store.data-source, and that the method's own rows use the same JTA data source")
  SupervisedException rowFailedUnmarked(String child, String cause);

  default SupervisedException rowFailed(String child, String cause) {
    return FailureReason.OUTAGE.attachTo(rowFailedUnmarked(child, cause));
  }

  @Message(
      id = 1852,
      value =
          "Entity '%s' was not terminated, because it cannot run and is in a unit of work that has not ended. Deploy or repair its bean, or see 'supervised units' and 'supervised resolve-unit'")
  StateUnavailableException inOpenUnit(String child);

  @Message(
      id = 368,
      value =
          "Child '%s' was not terminated, because it cannot start and has undelivered messages or events. Repair and"
              + " restart it. If they may be lost, use the command 'supervised terminate'")
  IllegalStateException outboxStuck(String child);

  @Message(
      id = 1052,
      value =
          "The operation is not acknowledged, because the store lacks the entry of child '%s' (supervised.store.on-failure=refuse)."
              + " It may still take effect. Repeat it when the store is available")
  StoreOutcomeUnknownException notStored(String child);

  @Message(
      id = 7130,
      value =
          "The passivated children of %d segments cannot be searched for due work: %s. Their reminders, messages, cron ticks"
              + " and expiry wait until that succeeds. Remove the cause; the node keeps trying")
  String notScanned(int segments, String cause);

  @Message(
      id = 7131,
      value =
          "The state of entity '%s' is gone, because its node failed while it deleted the entity. This node completes the deletion. Repeat the operation")
  StateUnavailableException beingDeleted(String child);

  @Message(
      id = 365,
      value =
          "Child '%s' cannot be terminated or moved, because a restore is running or was interrupted. Try again when it is complete")
  NotExecutedException restoring(String child);

  @Message(
      id = 366,
      value =
          "Another restore has begun since this one, and would be overwritten by a repetition. Let that end first")
  IllegalStateException restoreSuperseded();

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 367,
      value =
          "This node runs no children until the restore of a backup is complete. If it was interrupted, run 'restore' again with the same file and options")
  void pausedForRestore();
}
