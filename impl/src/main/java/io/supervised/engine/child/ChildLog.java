package io.supervised.engine.child;

import io.supervised.ClusterNode;
import io.supervised.OutcomeUnknownException;
import io.supervised.Token;
import io.supervised.engine.base.text.DurationText;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;
import org.jspecify.annotations.Nullable;

/** Ids 150 to 169 and 1650 to 1699. */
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
      value = "Child '%s' on node '%s' (%s) crashed: a called method threw an unchecked exception."
          + " If the exception is expected, list it in @Supervised(keepOn)")
  void callCrashed(String child, ClusterNode node, Token token, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 156,
      value = "A call to child '%s' on node '%s' (%s) has been running for %s and may be blocking"
          + " other calls. Check the stack trace below")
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
  @Message(id = 168, value = "'%s' failed %d more times with the same error (logged once a minute)")
  void repeated(String child, int times);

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
      id = 1651,
      value =
          "Children of bean '%s' have a state that cannot be saved: %d, such as '%s' (%s). Correct it before the node stops")
  String statesUnsaved(String bean, int count, String child, String cause);

  @Message(
      id = 1652,
      value =
          "The last scheduled run of %s failed in %d children, such as '%s' (%s). The log of the node has the stack trace")
  String runsFailed(String method, int count, String child, String cause);
}
