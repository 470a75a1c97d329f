package io.supervised.engine.codec.adapter;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about adapters. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface AdapterLog extends BasicLogger {

  AdapterLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), AdapterLog.class, "io.supervised.child");

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7307,
      value =
          "The built-in adapter for %s does not support this version of the library (%s). Upgrade the library, or add a ValueAdapter bean")
  void unsupportedLibrary(String type, String reason);
}
