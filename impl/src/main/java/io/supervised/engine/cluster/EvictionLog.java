package io.supervised.engine.cluster;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 3320 to 3329. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface EvictionLog extends BasicLogger {

  EvictionLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), EvictionLog.class, "io.supervised.store");

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 3320,
      value =
          "Passivated children stay in the heap, because this Infinispan version cannot evict them: %s."
              + " Use the version that Supervised was built with")
  void unsupported(String reason);
}
