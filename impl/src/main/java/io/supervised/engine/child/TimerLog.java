package io.supervised.engine.child;

import java.lang.invoke.MethodHandles;
import java.time.Instant;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 128 and 129. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface TimerLog extends BasicLogger {

  TimerLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), TimerLog.class, "io.supervised.child");

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 128,
      value = "The last @Cron tick of method %s of child '%s' is recorded at %s, more than an hour"
          + " after the current time %s. A clock was wrong; the schedule resumes from now."
          + " Synchronize the clocks of all nodes")
  void clockWasAhead(String method, String child, Instant recorded, Instant now);
}
