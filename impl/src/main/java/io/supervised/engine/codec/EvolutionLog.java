package io.supervised.engine.codec;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 2000 to 2099. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface EvolutionLog {
  EvolutionLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), EvolutionLog.class, "io.supervised.child");

  @Message(
      id = 2000,
      value =
          "Cannot read the state of child '%s': %s. The stored state is unchanged. Add @FormerNames or a @Migration, or repair the state")
  String unreadable(String child, String reason);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 2001,
      value =
          "The state of child '%s' has a value at '%s' for which %s has no field. The value is retained for other releases."
              + " If the field was renamed, add @FormerNames (logged once for each field)")
  void unknownField(String child, String path, String bean);

  @Message(
      id = 2002,
      value =
          "The state needs format level 2. Upgrade all nodes, and remove supervised.cluster.format-level. At level 1: %s")
  String needsLevel(String reason);

  @Message(
      id = 2003,
      value =
          "The state has nested values of another release, and needs Java serialization as a whole (see SUPV04000)."
              + " It cannot be saved with both. Store a copy of the shared object, or remove the values in a @Migration")
  String nestedUnknownValues();

  @Message(id = 2004, value = "The state was not replaced: %s. Correct the JSON")
  IllegalArgumentException invalidJson(String reason);

  @Message(id = 2005, value = "Cannot show the state: %s. Ask a node of the release that wrote it")
  IllegalArgumentException notShown(String reason);
}
