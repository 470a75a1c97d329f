package io.supervised.cdi.quarkus;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 2600 to 2699. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface QuarkusLog extends BasicLogger {

  QuarkusLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), QuarkusLog.class, "io.supervised.cdi");

  @Message(
      id = 2600,
      value =
          "Supervised does not support native images, because it generates stubs at run time. Build for the JVM, without quarkus.native.enabled")
  String nativeBuild();

  @Message(
      id = 2601,
      value =
          "%s cannot be @Supervised in Quarkus, because a superclass is not indexed. Add the jar of that class to"
              + " quarkus.index-dependency, or delegate to the class instead of extending it")
  String notIndexed(String bean);
}
