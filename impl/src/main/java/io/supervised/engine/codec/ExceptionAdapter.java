package io.supervised.engine.codec;

import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Transfers exceptions that cannot be serialized, such as a constraint violation that refers to its bean. Found by {@link
 * java.util.ServiceLoader}. If a method throws, the caller gets a {@link io.supervised.ChildFailedException}.
 *
 * <p>The description takes the place of the serialized exception in the reply.
 */
public interface ExceptionAdapter {

  /**
   * Describes an exception by serializable values, or returns null if this adapter does not handle it.
   *
   * @param serializable tests whether a value of the application may be part of the description
   */
  @Nullable
  Map<String, ?> describe(Throwable thrown, Predicate<Object> serializable);

  /** Creates the described exception. The codec adds the stack trace, and the cause if it is still missing. */
  Throwable rebuild(
      Map<?, ?> description,
      @Nullable String message,
      @Nullable Throwable cause,
      ClassLoader loader)
      throws ReflectiveOperationException;

  /** Describes what a serializable exception loses in transient fields, or returns null. */
  @Nullable
  Map<String, ?> describeTransient(Throwable thrown, Predicate<Object> serializable);

  /** Restores the transient fields of a deserialized exception. */
  void restoreTransient(Throwable thrown, Map<?, ?> description, ClassLoader loader)
      throws ReflectiveOperationException;
}
