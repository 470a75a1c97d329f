package io.supervised.engine.segment.placement;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 2100 to 2149. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface RolloutLog extends BasicLogger {
  RolloutLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), RolloutLog.class, "io.supervised.child");

  @Message(
      id = 2100,
      value =
          "No member has a bean '%s' with state, but %d children of it have a stored state, for example '%s'. The states are retained."
              + " If the bean was renamed, add @FormerNames; if they are obsolete, terminate the children")
  String unclaimed(String bean, long count, String child);
}
