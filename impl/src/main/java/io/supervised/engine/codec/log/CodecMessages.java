package io.supervised.engine.codec.log;

import io.supervised.ChildFailedException;
import io.supervised.SerializationException;
import io.supervised.StartupException;
import io.supervised.engine.base.failure.FailureReason;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.Messages;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageBundle;
import org.jboss.logging.annotations.Param;
import org.jboss.logging.annotations.Pos;

/** Messages about the serialization of calls. {@code message-ranges.txt} lists the ids. */
@MessageBundle(projectCode = "SUPV", length = 5)
public interface CodecMessages {

  CodecMessages MESSAGES = Messages.getBundle(MethodHandles.lookup(), CodecMessages.class);

  @Message(id = 330, value = "%s cannot be serialized: class %s is not Serializable. %s")
  SerializationException notSerializable(
      @Pos(2) @Param String typeName, @Pos(1) @Param String path, @Pos(3) String advice);

  @Message(
      id = Message.NONE,
      value =
          "A class of the JDK, its subclass or an inner class cannot be stored by field either. Add a ValueAdapter bean for it,"
              + " pass only the data that the receiver needs, make a nested class static, or mark the field transient if its value may be lost")
  String notByField();

  @Message(
      id = Message.NONE,
      value =
          "Java serialization applies here, because the object is part of an exception, a holder of the JDK or a class with its own"
              + " serial form. Implement Serializable in the class and all its superclasses, use a record, or move the object out of"
              + " that class. A class without any serializable part is accepted here")
  String insideSerialForm();

  @Message(
      id = 339,
      value =
          "%s cannot be serialized: class %s would lose the fields of a superclass that is not Serializable. %s")
  SerializationException inherited(
      @Pos(2) @Param String typeName, @Pos(1) @Param String path, @Pos(3) String advice);

  @Message(
      id = 341,
      value =
          "%s cannot be serialized: the content of this %s refers back to it, but it can only be created after its"
              + " content. Refer to it by an id, or make it an ordinary class or a mutable collection")
  SerializationException cycle(@Pos(2) @Param String typeName, @Pos(1) @Param String path);

  @Message(
      id = 331,
      value = "%s cannot be serialized: %s is a lambda or a proxy. Send data instead of code")
  SerializationException code(@Pos(2) @Param String typeName, @Pos(1) @Param String path);

  @Message(
      id = 332,
      value = "%s cannot be serialized: with this object of class %s it exceeds %d bytes. Send less"
          + " data, or raise supervised.call.max-bytes (for a state, supervised.state.max-size)"
          + " on all nodes")
  SerializationException tooLargeUnmarked(
      @Pos(2) @Param String typeName, @Pos(1) @Param String path, @Pos(3) int limit);

  default SerializationException tooLarge(String typeName, String path, int limit) {
    return FailureReason.TOO_LARGE.attachTo(tooLargeUnmarked(typeName, path, limit));
  }

  @Message(
      id = 333,
      value =
          "%s cannot be serialized: its object graph, which includes class %s, is more than %d"
              + " references deep. That is the limit of Java serialization. Hold the objects in a list or an array instead")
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
      value =
          "%s cannot be copied: class %s is not on the allow list. Add it to supervised.serialization.allow on all nodes,"
              + " name the class of the value in a method signature or @Keep field, or add a ValueAdapter bean for that class")
  SerializationException notAllowed(@Pos(2) @Param String typeName, @Pos(1) @Param String path);

  @Message(
      id = 7306,
      value =
          "%s cannot be serialized: Java serialization would write a JSON tree as %s, which changes its numbers."
              + " Hold the tree in a field that is not transient, or outside a class with its own serial form")
  SerializationException lossyProxy(@Pos(2) @Param String typeName, @Pos(1) @Param String path);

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
  SerializationException containerBound(@Pos(2) @Param String typeName, @Pos(1) @Param String path);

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
