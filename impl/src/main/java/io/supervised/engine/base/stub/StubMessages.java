package io.supervised.engine.base.stub;

import io.supervised.SupervisedException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.Messages;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageBundle;
import org.jspecify.annotations.Nullable;

/** Messages about stubs and recorded calls. {@code message-ranges.txt} lists the ids. */
@MessageBundle(projectCode = "SUPV", length = 5)
public interface StubMessages {

  StubMessages MESSAGES = Messages.getBundle(MethodHandles.lookup(), StubMessages.class);

  @Message(
      id = 130,
      value = "Cannot create a stub for %s: %s does not open its package to Supervised. Add 'opens"
          + " %s;' to its module-info, or start Java with --add-opens %s")
  SupervisedException notOpen(
      Class<?> type, Module module, String name, String opening, @Cause Throwable cause);

  @Message(id = 131, value = "Cannot create a stub for %s: %s")
  SupervisedException notExtensible(Class<?> type, String definitionErrors);

  @Message(
      id = 132,
      value = "Cannot define the stub class of %s: %s. Check that the application has no class of"
          + " that name with the suffix $$SupervisedStub, and only one copy of each type in its"
          + " method signatures")
  SupervisedException notDefined(Class<?> type, Throwable reason, @Cause Throwable cause);

  @Message(
      id = 133,
      value = "Stubs of classes need sun.reflect.ReflectionFactory, which is not available in this"
          + " JVM. Start it with --add-modules jdk.unsupported, or add that module to the runtime"
          + " image")
  SupervisedException noReflectionFactory(@Cause Throwable cause);

  @Message(
      id = 134,
      value = "The lambda must make exactly one call on the child of type %s, but made none."
          + " Methods that are static or private, equals, hashCode and toString do not count")
  IllegalArgumentException noCall(String type);

  @Message(
      id = 135,
      value = "The lambda must make exactly one call on the child, but called %s and then %s. Make"
          + " two separate calls, or add a method that does both")
  IllegalArgumentException secondCall(String first, String second);

  @Message(
      id = 136,
      value =
          "The lambda must make exactly one call on the child, but also used the result of %s,"
              + " which is not available inside the lambda. The call was not sent. Return the result unchanged, and process it outside the lambda")
  IllegalArgumentException usedResult(String call, @Cause @Nullable Throwable cause);

  @Message(
      id = 137,
      value =
          "The call on a child at %s is not in a readable class file, so the node cannot fully check that the lambda"
              + " returns the result unchanged. Do not process the result inside the lambda")
  String uncheckedLambda(String place);

  @Message(
      id = 7400,
      value =
          "While child '%s' was being created, it passed another object of its own class %s as a value, which was taken for the child itself."
              + " Pass that object after the start, or use a separate class for the data")
  IllegalStateException otherInstancePassed(String child, String type);
}
