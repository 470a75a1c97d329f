package io.supervised.engine.admin;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 390, 391, 394 to 399, and 1120 to 1139. */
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
          "There is no admin endpoint on this node, which runs all the same: none of the ports %d to %d of %s could be taken: %s. Set"
              + " supervised.admin.port to others")
  void notOpen(int first, int last, String address, String why);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 394,
      value =
          "There is no admin endpoint on this node, which runs all the same: the application can't see the JDK's HTTP server (%s). Let"
              + " the server give it the module jdk.httpserver, or remove supervised.admin.port")
  void noHttpServer(String missing);

  @Message(id = 1120, value = "There is no child '%s'. Check the name")
  String noChild(String name);

  @Message(id = 1121, value = "%s = '%s' is not valid: give %s")
  IllegalArgumentException invalid(String parameter, String value, String expected);
}
