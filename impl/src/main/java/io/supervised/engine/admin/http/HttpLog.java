package io.supervised.engine.admin.http;

import java.lang.invoke.MethodHandles;
import java.util.Set;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 392, 393, and 1100 to 1119. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface HttpLog extends BasicLogger {

  HttpLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), HttpLog.class, "io.supervised.admin");

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 392, value = "Admin request %s from %s: %s")
  void audit(String request, String client, String outcome);

  @LogMessage(level = Logger.Level.WARN)
  @Message(id = 393, value = "A request to the admin endpoint failed: %s")
  void failed(String request, @Cause Throwable cause);

  @Message(id = 1100, value = "The parameter '%s' is missing. Add it to the query")
  IllegalArgumentException missingParameter(String name);

  @Message(
      id = 1101,
      value =
          "The parameter '%s' is unknown or repeated, so nothing was done. This request accepts %s")
  IllegalArgumentException unexpectedParameter(String name, Set<String> accepted);

  @Message(id = 1102, value = "There is no route for %s %s. Check the path and the node's version")
  String noRoute(String method, String path);

  @Message(
      id = 1103,
      value = "The admin endpoint is serving %d requests, so nothing was done. Try again later")
  String busy(int requests);
}
