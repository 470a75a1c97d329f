package io.supervised;

/**
 * Replaces an exception of a child's method that cannot be deserialized on the caller's node or is
 * not on the allow list. This also applies to local calls. The message contains the original class
 * name and message; the stack trace and causes are preserved.
 *
 * <p>The method did run. To receive the original exception, declare its class in the {@code throws}
 * clause or add it to {@code supervised.serialization.allow}, and make all its fields serializable.
 *
 * <p>Some exceptions arrive as a superclass instead. An unchecked subclass of an exception of Jakarta EE or
 * MicroProfile that cannot be serialized arrives as its nearest standard class. A driver's {@code SQLException} that is
 * not allowed arrives as its nearest superclass in {@code java.sql}, with its message, SQLState, error code and next
 * exceptions. The invalid value of a constraint violation, and the entity of a JAX-RS response, are omitted unless they
 * are serializable within 16 KiB.
 */
public final class ChildFailedException extends SupervisedException {

  private static final long serialVersionUID = 1L;

  /** The class of the original exception. */
  private final String exceptionType;

  /**
   * Creates an exception whose cause and stack trace can be set later.
   *
   * @param message the detail message, with the message id and the original class name and message
   * @param exceptionType the class name of the original exception
   */
  public ChildFailedException(String message, String exceptionType) {
    super(message);
    this.exceptionType = exceptionType;
  }

  /**
   * {@return the class name of the original exception, such as
   * {@code com.acme.OutOfStockException}}
   */
  public String exceptionType() {
    return exceptionType;
  }
}
