package io.supervised.engine.codec.mapping;

/** A tree does not fit the classes of this release. The message has the path and both types, and no value except an enum constant. */
public final class MismatchException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public MismatchException(String message) {
    super(message);
  }

  /** Attaches the application's exception for the log. As a cause, its message could reach the problem list with a secret in it. */
  public MismatchException after(Throwable failure) {
    addSuppressed(failure);
    return this;
  }

  static MismatchException at(FieldPath path, String stored, String wanted) {
    return new MismatchException(
        "'" + path + "' holds " + stored + ", but this release needs " + wanted);
  }
}
