package io.supervised.engine.segment.hosting;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 3330 to 3339. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface MemoryLog extends BasicLogger {

  MemoryLog LOG = Logger.getMessageLogger(MethodHandles.lookup(), MemoryLog.class, "io.supervised");

  String LOW_ID = "SUPV03330";

  @Message(
      id = 3330,
      value =
          "Node '%s' is near its memory limit, with %d of %d MB of heap in use, so %s refuses new children."
              + " Terminate children, raise -Xmx or supervised.memory.limit, or provide a working store so that passivated children leave the heap")
  String low(String node, long usedMegabytes, long maxMegabytes, String scope);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 3331, value = "Node '%s' accepts new children again")
  void recovered(String node);
}
