package io.supervised.engine.cluster.peer;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 4700 to 4799. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface LinkLog extends BasicLogger {

  LinkLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), LinkLog.class, "io.supervised.peer");

  @Message(
      id = 4700,
      value = "These running nodes cannot reach each other: %s. One node of each pair stays out of"
          + " the cluster until the link works, unless the cluster needs both. Check routes and"
          + " firewalls in both directions, for the listed ports and the ports %d above them")
  String linksBroken(String pairs, int controlOffset);
}
