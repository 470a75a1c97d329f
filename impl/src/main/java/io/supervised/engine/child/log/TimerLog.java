package io.supervised.engine.child.log;

import io.supervised.OutcomeUnknownException;
import java.lang.invoke.MethodHandles;
import java.time.Instant;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about the pauses of scheduled methods. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface TimerLog extends BasicLogger {

  TimerLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), TimerLog.class, "io.supervised.child");

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 8800,
      value =
          "The scheduled method '%s' of child '%s' has been paused since %s. It does not run until an operator resumes it with 'resume-job'")
  void paused(String method, String child, Instant since);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 8801,
      value =
          "An operator has resumed the scheduled method '%s' of child '%s', which was paused since %s")
  void resumed(String method, String child, Instant since);

  @Message(
      id = 8803,
      value =
          "The change to the scheduled method '%s' of child '%s' is not confirmed, because its replication is slow or the child has left its node."
              + " It may still take effect."
              + " Repeat the command")
  OutcomeUnknownException unconfirmed(String method, String child);
}
