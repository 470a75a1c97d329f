package io.supervised.engine.admin;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 390, 391, 394 to 399, 1120 to 1139, and 2250 to 2299. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface AdminLog extends BasicLogger {

  AdminLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), AdminLog.class, "io.supervised.admin");

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 390, value = "The admin page of the cluster is at %s; %s")
  void open(String url, String rights);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 391,
      value =
          "The node runs without an admin endpoint: it cannot bind any of the ports %d to %d on %s: %s. Set supervised.admin.port to a free port")
  void notOpen(int first, int last, String address, String why);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 394,
      value =
          "The node runs without an admin endpoint: the JDK's HTTP server is not visible to the application (%s). Add a dependency on"
              + " the module jdk.httpserver, or remove supervised.admin.port")
  void noHttpServer(String missing);

  @Message(id = 1120, value = "There is no child '%s'. Check the name")
  String noChild(String name);

  @Message(id = 1121, value = "%s = '%s' is not valid: expected %s")
  IllegalArgumentException invalid(String parameter, String value, String expected);

  @Message(
      id = 2250,
      value =
          "The state document is not valid, so nothing was done: %s. Send the edited output of the command 'state'")
  IllegalArgumentException invalidStateFile(String fault);
}
