package io.supervised.engine.child;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 1400 to 1409. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface ResourceLog extends BasicLogger {

  ResourceLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), ResourceLog.class, "io.supervised.child");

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
}
