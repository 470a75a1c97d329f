package io.supervised.cdi.server;

import io.supervised.StartupException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 7020 to 7039. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface ServerLog extends BasicLogger {

  ServerLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), ServerLog.class, "io.supervised.cdi");

  @Message(
      id = 7020,
      value = "The server could close '%1$s' before the node has stopped, which loses state. Add"
          + " <resource-ref><res-ref-name>%2$s</res-ref-name>"
          + "<lookup-name>%3$s</lookup-name></resource-ref> to web.xml, and configure the name"
          + " java:comp/env/%2$s instead")
  StartupException mayCloseEarly(
      String name, String reference, String absoluteName, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 7021,
      value = "The node stops, because the server is closing '%s'. Unless the server is shutting"
          + " down, redeploy the application")
  void closing(String name);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7022,
      value =
          "The node could not remove its dependency on a resource of the server, which therefore"
              + " retains the application's classes. Restart the server to free them")
  void notReleased(@Cause Throwable cause);
}
