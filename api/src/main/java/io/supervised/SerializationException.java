package io.supervised;

/**
 * A value cannot be serialized or deserialized. It is too large, could not be restored exactly, or
 * contains an object whose class is unsupported, not on the allow list, or missing on the receiving node.
 *
 * <p>Retrying does not help. The message states whether to correct the class ({@link #typeName()}),
 * the method signature or the configuration. If {@link #path()} starts with an argument, the method
 * did not run; if it starts with the result, it did.
 */
public final class SerializationException extends SupervisedException {

  private static final long serialVersionUID = 1L;

  /** The name of the offending class. */
  private final String typeName;

  /** The path from the argument or result to the offending object. */
  private final String path;

  /**
   * Creates an exception without a cause.
   *
   * @param message the detail message, starting with a message id
   * @param typeName the name of the offending class, or {@code unknown}
   * @param path the path from the argument or result to the offending object
   */
  public SerializationException(String message, String typeName, String path) {
    super(message);
    this.typeName = typeName;
    this.path = path;
  }

  /**
   * Creates an exception with a cause.
   *
   * @param message the detail message, starting with a message id
   * @param typeName the name of the offending class, or {@code unknown}
   * @param path the path from the argument or result to the offending object
   * @param cause the cause
   */
  public SerializationException(String message, String typeName, String path, Throwable cause) {
    super(message, cause);
    this.typeName = typeName;
    this.path = path;
  }

  /**
   * {@return the name of the offending class, in the format of {@link Class#getTypeName()}} It is
   * {@code unknown} if the class cannot be determined.
   */
  public String typeName() {
    return typeName;
  }

  /**
   * Returns the path from the argument or result to the offending object, as far as it is known.
   *
   * @return for example {@code argument 2 -> order -> lines[3] -> engine}
   */
  public String path() {
    return path;
  }
}
