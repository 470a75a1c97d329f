package io.supervised.engine.codec.mapping;

import io.supervised.SerializationException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;
import org.jboss.logging.annotations.Param;
import org.jboss.logging.annotations.Pos;

/** Ids 4000 to 4019. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface MappingLog {

  MappingLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), MappingLog.class, "io.supervised.child");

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
              + " detached copy. Create the view where it is used, or keep a copy")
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

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 4005,
      value =
          "A stored %2$s of %1$s is read as %3$s, which has the same simple name or similar fields. If it is the"
              + " same class, declare that with @FormerNames; otherwise convert the value in a @Migration (logged once)")
  void guessedClass(String bean, String stored, String local);

  @Message(
      id = 4006,
      value =
          "%s cannot be serialized: the canonical constructor of %s changes or rejects the values of the record itself,"
              + " so a copy would differ. Compute or convert values in a factory method instead")
  SerializationException alteringConstructor(
      @Pos(2) @Param String typeName, @Pos(1) @Param String path);
}
