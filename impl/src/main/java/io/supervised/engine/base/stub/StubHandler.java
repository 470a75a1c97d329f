package io.supervised.engine.base.stub;

import java.io.NotSerializableException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * Handles the calls on a stub. A handler is called by many threads concurrently and may serve any number of stubs.
 *
 * <p>Its exceptions reach the caller unchanged, including undeclared checked exceptions, which only the stub of an
 * interface wraps in an {@link java.lang.reflect.UndeclaredThrowableException}. A result of the wrong type causes a
 * {@link ClassCastException}, and null for a primitive a {@link NullPointerException}.
 *
 * <p>It extends {@link InvocationHandler} so that the generated classes refer to types of the JDK alone.
 */
public interface StubHandler extends InvocationHandler {

  /**
   * Handles one call; never invoked for {@code equals}, {@code hashCode} or {@code toString}.
   *
   * @param method one of {@link StubClass#methods()}
   * @param args the arguments, primitives boxed; an empty array if there are none
   * @return the result, primitives boxed; ignored if the method is void
   */
  @Nullable
  Object invoke(Method method, @Nullable Object[] args) throws Throwable;

  /**
   * Describes the target of the stub, for example {@code cart-42}; its {@code toString} then returns
   * {@code stub of cart-42}.
   */
  String describe();

  /** The name of the child that the stub represents, valid on any node; null if there is none. Stubs of one child are equal. */
  default @Nullable String child() {
    return null;
  }

  /**
   * Returns the object that Java serialization writes instead of a stub, for example in a session.
   *
   * @param type the stubbed type
   * @throws NotSerializableException if the stub has no representation outside this node
   */
  default Object serialForm(Class<?> type) throws NotSerializableException {
    throw new NotSerializableException("stub of " + describe());
  }

  /**
   * The entry point for generated code; must not be overridden. Handles the identity methods itself, even if the bean
   * overrides them.
   */
  @Override
  default @Nullable Object invoke(Object stub, Method method, @Nullable Object @Nullable [] args)
      throws Throwable {
    if (method.equals(StubMethods.REPLACE_OBJECT)) {
      return serialForm(StubClass.typeOf(stub));
    }
    if (method.getDeclaringClass() != Object.class) {
      return invoke(method, args == null ? new Object[0] : args);
    }
    return switch (method.getName()) {
      case "equals" -> args != null && StubEquality.equal(stub, child(), args[0]);
      case "hashCode" -> StubEquality.hash(stub, child());
      default -> "stub of " + describe();
    };
  }
}
