package io.supervised.cdi.server;

import io.supervised.StartupException;
import jakarta.enterprise.inject.spi.DefinitionException;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Set;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;
import org.jspecify.annotations.Nullable;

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

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 7023,
      value =
          "The supervised beans of the EAR's libraries run with the JNDI names and the configuration of the module %s: %s")
  void librariesRunIn(String module, List<String> beans);

  @Message(
      id = 7024,
      value =
          "Several modules have supervised beans, but this server does not reveal its modules: %s. All children would"
              + " get the JNDI names and the configuration of the module that starts first. Move the supervised beans into one module")
  DefinitionException modulesUnknown(List<String> modules, @Cause @Nullable Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7025,
      value =
          "The server creates a CDI container for each WAR of '%s', and each starts a node of its own. For one node,"
              + " set the system property fish.payara.ear-combined-cdi-deployment=true")
  void containerForEachWar(String application);

  @Message(
      id = 7026,
      value =
          "This server gives the resources in %2$s of %1$s only to its session beans, so its supervised beans would get"
              + " those of a WAR. Move these beans to a WAR, or move the persistence units to a jar of the lib folder and the"
              + " JNDI names to java:app in application.xml")
  DefinitionException ejbResourcesIgnored(String jar, List<String> descriptors);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7027,
      value =
          "The node starts before the module %s, whose children lack its JNDI names and persistence units until it has"
              + " started. Call them from a servlet listener of that module, or later")
  void notBoundEarly(String module, @Cause Throwable cause);

  @Message(
      id = 7028,
      value =
          "The node would ignore these settings of the module %s, because it belongs to the whole EAR: %s. Move them to"
              + " META-INF/microprofile-config.properties in a jar of the lib folder, or to the server's configuration")
  DefinitionException settingsIgnored(String module, Set<String> keys);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7029,
      value =
          "The configuration of the module %s cannot be read. Check that it has no supervised.* settings, which the"
              + " node of an EAR would ignore")
  void settingsUnreadable(String module, @Cause Throwable cause);
}
