package io.supervised.engine.codec;

import io.supervised.ChildFailedException;
import io.supervised.SerializationException;
import io.supervised.StartupException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.Messages;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageBundle;
import org.jboss.logging.annotations.Param;
import org.jboss.logging.annotations.Pos;

/** Ids 330 to 349. */
@MessageBundle(projectCode = "SUPV", length = 5)
interface CodecMessages {

  CodecMessages MESSAGES = Messages.getBundle(MethodHandles.lookup(), CodecMessages.class);

  @Message(
      id = 330,
      value = "%s cannot be serialized: class %s is neither Serializable nor a record. Implement"
          + " Serializable, use a record, mark the field transient, or send only the data that"
          + " the receiver needs")
  SerializationException notSerializable(
      @Pos(2) @Param String typeName, @Pos(1) @Param String path);

  @Message(
      id = 331,
      value = "%s cannot be serialized: %s is a lambda or a proxy. Send data instead of code")
  SerializationException code(@Pos(2) @Param String typeName, @Pos(1) @Param String path);

  @Message(
      id = 332,
      value = "%s cannot be serialized: with this object of class %s it exceeds %d bytes. Send less"
          + " data, or raise supervised.call.max-bytes (for a state, supervised.state.max-size)"
          + " on all nodes")
  SerializationException tooLarge(
      @Pos(2) @Param String typeName, @Pos(1) @Param String path, @Pos(3) int limit);

  @Message(
      id = 333,
      value = "%s cannot be serialized: its object graph, which includes class %s, is more than %d"
          + " references deep. Hold the objects in a list or an array instead")
  SerializationException tooDeep(
      @Pos(2) @Param String typeName, @Pos(1) @Param String path, @Pos(3) int limit);

  @Message(
      id = 334,
      value = "%s cannot be serialized: writing this object of class %s failed: %s. Correct the"
          + " serialization of that class")
  SerializationException notWritten(
      @Pos(2) @Param String typeName,
      @Pos(1) @Param String path,
      @Pos(3) Throwable reason,
      @Cause Throwable cause);

  @Message(
      id = 335,
      value = "%s cannot be deserialized: class %s is not on the allow list. Use it in a method"
          + " signature of the bean, or add it to supervised.serialization.allow on all nodes")
  SerializationException notAllowed(@Pos(2) @Param String typeName, @Pos(1) @Param String path);

  @Message(
      id = 336,
      value = "%s cannot be deserialized: this node has no class %s. Deploy the same version of the"
          + " application on all nodes")
  SerializationException unknownClass(
      @Pos(2) @Param String typeName, @Pos(1) @Param String path, @Cause Throwable cause);

  @Message(
      id = 337,
      value = "%s cannot be deserialized from %d bytes (last class read: %s): %s. Check that all"
          + " nodes run the same version of the application and of Supervised, and that the class"
          + " can read its own serialized form; or send a plain copy, such as a record")
  SerializationException unreadable(
      @Pos(3) @Param String typeName,
      @Pos(1) @Param String path,
      @Pos(2) int size,
      @Pos(4) Throwable reason,
      @Cause Throwable cause);

  @Message(
      id = 338,
      value = "%s cannot be serialized: class %s belongs to a persistence provider or a container"
          + " and does not work outside it. Send a plain copy, such as a record, with new"
          + " ArrayList<>(...) for each list in it")
  SerializationException bound(@Pos(2) @Param String typeName, @Pos(1) @Param String path);

  @Message(
      id = 340,
      value = "%s (thrown on node '%s'; to receive the original exception, declare its class in the"
          + " throws clause of the method or add it to supervised.serialization.allow on all"
          + " nodes, and make all its fields serializable)")
  ChildFailedException childFailed(
      @Param String exceptionType, @Pos(1) String description, @Pos(2) String node);

  @Message(
      id = 345,
      value = "'%s' in supervised.serialization.allow is not a valid pattern. Use a class name,"
          + " com.acme.* for a package, or com.acme.** to include its subpackages")
  StartupException badPattern(String pattern);
}
