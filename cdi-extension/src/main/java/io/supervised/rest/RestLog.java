package io.supervised.rest;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 2840 to 2849. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface RestLog extends BasicLogger {

  RestLog LOG = Logger.getMessageLogger(MethodHandles.lookup(), RestLog.class, "io.supervised.cdi");

  @LogMessage(level = Logger.Level.ERROR)
  @Message(id = 2840, value = "A REST request was answered with HTTP 500. Check the cause")
  void internalError(@Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(id = 2841, value = "A REST request was answered with HTTP 504: %s")
  void outcomeUnknown(String cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 2845,
      value =
          "An event stream was closed because a value could not be read or written as JSON. Check the cause")
  void streamFailed(@Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 2849,
      value =
          "A REST request was answered with HTTP 503: %s. For %d s, further requests with this reason are logged at debug level")
  void unavailable(String cause, long seconds);
}
