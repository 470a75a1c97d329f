package io.supervised.engine.registry.spill;

import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 3300 to 3319. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface SpillLog extends BasicLogger {

  SpillLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), SpillLog.class, "io.supervised.store");

  @Message(
      id = 3300,
      value =
          "The spill file in %s cannot be written: %s. Passivated children stay in the heap."
              + " Free space there, or make the directory writable; with a database store, it is java.io.tmpdir")
  String notWritable(Path directory, String reason);

  @Message(
      id = 3301,
      value = "The spill file in %s cannot be read: %s. The affected children are unavailable,"
          + " but the store has them. Check the disk, and restart this node")
  String notReadable(Path directory, String reason);
}
