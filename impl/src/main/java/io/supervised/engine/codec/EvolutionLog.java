package io.supervised.engine.codec;

import io.supervised.SerializationException;
import java.lang.invoke.MethodHandles;
import java.util.List;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;
import org.jboss.logging.annotations.Param;
import org.jboss.logging.annotations.Pos;

/** Messages about stored states and values: mapping, evolution and limits. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface EvolutionLog extends BasicLogger {
  EvolutionLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), EvolutionLog.class, "io.supervised.child");

  @Message(
      id = 2000,
      value =
          "Cannot read the state of child '%s': %s. The stored state is unchanged. Add @FormerNames or a @Migration, or repair the state")
  String unreadableState(String child, String reason);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 2001,
      value =
          "The state of child '%s' has a value at '%s' for which %s has no field. The value is retained for other releases."
              + " If the field was removed on purpose, add @Removed, so that later releases can add fields; if it has a successor, convert it in a @Migration (logged once for each field)")
  void unknownField(String child, String path, String bean);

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

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 4000,
      value =
          "A value of %s is stored with Java serialization as a whole, because %s. A release that adds, removes or"
              + " retypes fields in it cannot read it without a @Migration. To store it by field, keep a copy of that object (logged once)")
  void serializedAsWhole(String bean, String reason);

  @Message(
      id = 4001,
      value = "%s cannot be stored by field, because %s, and Java serialization fails too: %s")
  SerializationException notSerializableAsWhole(
      @Pos(1) @Param String typeName,
      @Param String path,
      @Pos(2) String reason,
      @Pos(3) String failure);

  @Message(
      id = 4002,
      value =
          "%s cannot be serialized: it refers back to the enclosing %s, which can only be created after its content."
              + " Refer to it by an id, or make it an ordinary class or a mutable collection")
  SerializationException cycle(@Pos(2) @Param String typeName, @Pos(1) @Param String path);

  @Message(
      id = 4003,
      value =
          "%s cannot be serialized: this %s is a view of another stored collection, and would be restored as a"
              + " detached copy, or it shows the very same elements as one. Create the view where it is used, or keep a copy")
  SerializationException liveView(@Pos(2) @Param String typeName, @Pos(1) @Param String path);

  @Message(
      id = 4004,
      value =
          "%s cannot be deserialized: %s. Deploy compatible classes on all nodes, add @FormerNames for a rename,"
              + " and check supervised.serialization.allow")
  SerializationException unreadable(
      @Param String typeName,
      @Pos(1) @Param String path,
      @Pos(2) String reason,
      @Cause Throwable cause);

  @Message(
      id = Message.NONE,
      value =
          "it has a value at '%1$s', for which this release has no field, and none for the new field '%2$s'. If the field was"
              + " renamed, add @FormerNames(\"%3$s\") to it. If it was removed on purpose, add @Removed(\"%3$s\") to %4$s")
  String renamedField(String lost, String added, String name, String owner);

  @Message(
      id = 4006,
      value =
          "%s cannot be serialized: the canonical constructor of %s changes or rejects the values of the record itself,"
              + " so a copy would differ. Compute or convert values in a factory method instead, or add a ValueAdapter bean")
  SerializationException alteringConstructor(
      @Pos(2) @Param String typeName, @Pos(1) @Param String path);

  @Message(
      id = 4007,
      value =
          "This node passes on a %s without a field that another release has sent, because Java serialization drops it."
              + " If the field was removed on purpose, add @Removed to its class. Otherwise remove the custom serial form, or set the field only after the rollout")
  String notCarried(String type);

  @Message(
      id = 4008,
      value =
          "A pending delivery of bean '%s' has the fields %s, which this release lacks."
              + " Deploy a release that has them, or that lists them in @Removed on their class, and retry any parked deliveries")
  String lostFields(String bean, List<String> fields);

  @Message(
      id = 7300,
      value =
          "%s cannot be serialized: the adapter for this %s failed: %s. Correct the value or the ValueAdapter")
  SerializationException adapterFailed(
      @Pos(2) @Param String typeName,
      @Pos(1) @Param String path,
      @Pos(3) Throwable reason,
      @Cause Throwable cause);

  @Message(
      id = 7301,
      value =
          "%s cannot be serialized, because it could not be read again: %s. Correct the value or its class, or add a ValueAdapter bean")
  SerializationException notRestorable(
      @Param String typeName,
      @Pos(1) @Param String path,
      @Pos(2) String reason,
      @Cause Throwable cause);

  @Message(
      id = 7302,
      value =
          "The canonical constructor of %s changes the stored component '%s'. Compute the value in a factory method instead;"
              + " if the constructor only normalizes it, accept that with a @Migration")
  String changedComponent(String record, String component);

  @Message(
      id = 7304,
      value = "The value adapters %s and %s both adapt %s. Remove one, or make it an alternative")
  String sameAdaptedType(String one, String other, String type);

  @Message(id = 7305, value = "%s cannot be a value adapter, because %s")
  String invalidAdapter(String adapter, String reason);

  @Message(
      id = 370,
      value =
          "The state was written by version %d of the bean, and this node has version %d. It is kept, and the child waits for a node"
              + " that has at least the same")
  String newer(int written, int here);

  @Message(
      id = 371,
      value =
          "The state was written by a newer version of this library, in a form that this node does not know. It is kept, and the child"
              + " waits for a node that does")
  NewerStateException unknownFormat();
}
