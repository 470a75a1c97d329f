package io.supervised.engine.child.log;

import io.supervised.ClusterNode;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.StoreOutcomeUnknownException;
import io.supervised.SupervisedException;
import io.supervised.Token;
import io.supervised.engine.base.text.DurationText;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.time.Instant;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;
import org.jspecify.annotations.Nullable;

/** Messages about activations, their commits and their timers. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface ChildLog extends BasicLogger {

  ChildLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), ChildLog.class, "io.supervised.child");

  @LogMessage(level = Logger.Level.WARN)
  @Message(id = 150, value = "Child '%s' failed to start on node '%s' (%s)")
  void startFailed(String child, ClusterNode node, Token token, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 151,
      value = "Child '%s' on node '%s' (%s) crashed: its work loop threw an exception")
  void crashed(String child, ClusterNode node, Token token, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 152,
      value = "Child '%s' on node '%s' (%s) threw an exception while stopping; it is treated as"
          + " stopped")
  void stopFailed(String child, ClusterNode node, Token token, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 153,
      value = "Child '%s' on node '%s' (%s) did not stop within %s; its thread was interrupted and"
          + " abandoned, and the child may start elsewhere. Make its code respond to interrupts,"
          + " or raise its shutdownTimeout or supervised.node.child-stop-timeout")
  void abandoned(
      String child,
      ClusterNode node,
      Token token,
      @FormatWith(DurationText.class) Duration limit,
      @Cause Throwable stack);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 154,
      value = "Internal error while replying to a call to child '%s'; the caller gets"
          + " OutcomeUnknownException. Check for low memory")
  void callBroken(String child, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 155,
      value =
          "Child '%s' on node '%s' (%s) crashed: one of its methods threw an unchecked exception."
              + " If the exception is expected, list it in @Supervised(keepOn)")
  void callCrashed(String child, ClusterNode node, Token token, @Cause Throwable cause);

  @Message(
      id = 1649,
      value =
          "A keyed call may have run on an earlier child '%s', whose keys were deleted with it. Repeat"
              + " the call only if it should also run on the present child")
  OutcomeUnknownException replacedDuringCall(String child);

  @Message(
      id = 7410,
      value = "The stage of %s() of child '%s' did not complete by the deadline of the call. Make"
          + " sure that it completes, or set a longer @Deadline")
  OutcomeUnknownException stageExpired(String method, String child);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7411,
      value =
          "The stage of %s() of child '%s' on node '%s' did not complete by its deadline, so the"
              + " child restarts from its last committed state. Make sure that the stage does not depend"
              + " on a later call or reminder of the child, or set a longer @Deadline")
  void restartedAfterStage(String method, String child, ClusterNode node);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7412,
      value = "The stage of %s() has blocked child '%s' on node '%s' until its deadline. If the"
          + " method waits for a later call or reminder of the child, add @Concurrent to it")
  void blockedByStage(String method, String child, ClusterNode node);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7413,
      value = "The stage of %s() of child '%s' on node '%s' has been pending for %s, and blocks"
          + " other calls. Make sure that it completes, for example with orTimeout")
  void stuckStage(
      String method, String child, ClusterNode node, @FormatWith(DurationText.class) Duration time);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 156,
      value = "A method of child '%s' on node '%s' (%s) has been running for %s and may be blocking"
          + " calls. Check the stack trace below")
  void stuck(
      String child,
      ClusterNode node,
      Token token,
      @FormatWith(DurationText.class) Duration time,
      @Cause Throwable stack);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 158,
      value = "A scheduled task of child '%s' on node '%s' (%s) failed; the child and its schedule"
          + " continue")
  void timerFailed(String child, ClusterNode node, Token token, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 162,
      value = "No thread is available to stop child '%s' on node '%s' (%s); it is treated as"
          + " stopped when its shutdown timeout expires. Check the thread limit and free memory")
  void noThreadForStop(String child, ClusterNode node, Token token, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 163,
      value = "No thread is available for the work loop of child '%s' on node '%s' (%s); the child"
          + " is stopped and its start is retried. Check the thread limit and free memory")
  void noThreadForLoop(String child, ClusterNode node, Token token, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 164,
      value = "The executor '%s' is rejecting or delaying tasks; children run on the node's own"
          + " threads until it recovers. Unless the application is shutting down, increase its"
          + " pool size")
  void executorNotUsed(String name, @Cause Throwable reason);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 165,
      value = "The state of child '%s' on node '%s' (%s) could not be saved when it stopped; the"
          + " next instance restores the last saved state, if any. Correct its snapshot")
  void stateNotSaved(String child, ClusterNode node, Token token, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 1640,
      value =
          "The state of child '%s' on node '%s' (%s) could not be saved between calls; the last saved state remains. See the cause")
  void saveFailed(String child, ClusterNode node, Token token, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 166,
      value = "Child '%s' on node '%s' (%s) crashed, because its state could not be saved after a"
          + " call. The call's changes to the state are discarded. Correct its snapshot")
  void stateNotSavedAfterCall(String child, ClusterNode node, Token token, @Cause Throwable cause);

  @Message(
      id = 167,
      value = "The call to child '%s' ran on node '%s', but its state may not have been replicated:"
          + " %s")
  OutcomeUnknownException notReplicated(String child, ClusterNode node, String why);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 168,
      value = "'%s' failed %d more times with %s. Each kind of failure is logged once a minute")
  void repeated(String child, int times, String type);

  @Message(id = 159, value = "Cannot schedule a task with a delay of %s. The maximum is %s")
  IllegalArgumentException invalidDelay(
      @FormatWith(DurationText.class) @Nullable Duration delay,
      @FormatWith(DurationText.class) Duration max);

  @Message(
      id = 160,
      value = "Cannot schedule a task with a period of %s. Use a period from %s to %s")
  IllegalArgumentException invalidPeriod(
      @FormatWith(DurationText.class) @Nullable Duration period,
      @FormatWith(DurationText.class) Duration min,
      @FormatWith(DurationText.class) Duration max);

  @Message(id = 161, value = "The task to schedule must not be null")
  IllegalArgumentException noTask();

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 157,
      value = "Child '%s' on node '%s' (%s) is being replaced, because a call has been running for"
          + " %s, which exceeds supervised.call.abandon-after. Its thread is interrupted and then"
          + " abandoned")
  void replaced(
      String child,
      ClusterNode node,
      Token token,
      @FormatWith(DurationText.class) Duration time,
      @Cause Throwable stack);

  @Message(
      id = 1650,
      value =
          "Children of bean '%s' cannot start: %d, such as '%s' (%s). The log of the node has the stack trace")
  String startsFailing(String bean, int count, String child, String cause);

  @Message(
      id = 7220,
      value =
          "Children cannot start, because their stored entries cannot be read: %d, such as '%s' (%s). Resolve the problem of the store")
  String entriesUnread(int count, String child, String cause);

  @Message(
      id = 1651,
      value =
          "Children of bean '%s' have a state that cannot be saved: %d, such as '%s' (%s). Correct it before the node stops")
  String statesUnsaved(String bean, int count, String child, String cause);

  @Message(
      id = 1652,
      value =
          "The last scheduled run of %s failed in %d children, such as '%s' (%s). The log of the node has the stack trace")
  String runsFailed(String method, int count, String child, String cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 128,
      value = "The last @Cron tick of method %s of child '%s' is recorded at %s, more than an hour"
          + " after the current time %s. A clock was wrong; the schedule resumes from now."
          + " Synchronize the clocks of all nodes")
  void clockWasAhead(String method, String child, Instant recorded, Instant now);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 1400,
      value =
          "An instance of child '%s' ended while it held %s, which is now released. The next instance must acquire it again")
  void released(String child, Object resource);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 1401,
      value = "An instance of child '%s' ended, but %s could not be released. Release it manually")
  void notReleased(String child, Object resource, @Cause Throwable cause);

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
      id = 1607,
      value =
          "A transaction of child '%s' was rolled back with its state: the database has not committed it,"
              + " although the transaction manager has reported no rollback. Check the logs of both, and repeat the call")
  SupervisedException notCommitted(String child, @Cause @Nullable Throwable thrown);

  @Message(
      id = 1608,
      value =
          "The database has committed a transaction with the state of child '%s', but the transaction manager has"
              + " reported a failure, so the outcome at other resources is unknown. This call can begin no further one."
              + " Repeat the call only if it is idempotent")
  OutcomeUnknownException committedDespiteFailure(String child);

  @Message(
      id = 1609,
      value =
          "The database has not confirmed the outcome of a transaction of child '%s'. Its state and its rows"
              + " take effect together or not at all. Repeat the call only if it is idempotent")
  OutcomeUnknownException commitUnknown(String child);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 1610,
      value =
          "The database has committed a transaction of child '%s' that the transaction manager has reported as"
              + " failed. The child keeps its changes. Check any other resource of that transaction")
  void commitMisreported(String child, @Cause @Nullable Throwable thrown);

  @Message(
      id = 1620,
      value =
          "The call to child '%s' ran in part: its method ended with %s after it may have changed its own state or"
              + " another child. Repeat it only if each of its changes is idempotent or has a key of its own, or make it a unit of work")
  OutcomeUnknownException executedInPart(String child, String refusal);

  @Message(
      id = 1621,
      value =
          "The attempt may have had an effect before it ended with %s. Check that the calls of its handler are safe to repeat")
  String attemptInPart(String refusal);

  @Message(
      id = 1051,
      value =
          "The call to child '%s' ran, but the store has not confirmed its state (supervised.store.on-failure=refuse)."
              + " The change may be lost if all nodes stop before the store recovers. Repeat the call only if it is idempotent")
  StoreOutcomeUnknownException notStored(String child);

  @Message(
      id = 8200,
      value =
          "Entity '%s' is held by another unit of work, or is being replaced. This attempt is rolled back; do not catch the exception within the unit")
  String heldByUnit(String entity);

  @Message(
      id = 8201,
      value =
          "This attempt of a unit of work cannot continue: %s. It is rolled back; do not catch the exception within the unit")
  String attemptInterrupted(String why);

  @Message(
      id = 7221,
      value =
          "Child '%s' cannot schedule the task, because tasks already keep %d children of its bean active on this node, which is"
              + " its maxActive. Use remind, remindEvery or @Every, which survive a passivation, or raise maxActive")
  OverloadedException tooManyTasks(String child, int maxActive);

  @Message(
      id = 7222,
      value =
          "The call did not run, because the idempotency keys of child '%s' fill %d bytes, and none has expired yet. Raise"
              + " @DeliveryPolicy(maxKeyBytes), or shorten its keyRetention")
  OverloadedException keysFull(String child, int maxKeyBytes);
}
