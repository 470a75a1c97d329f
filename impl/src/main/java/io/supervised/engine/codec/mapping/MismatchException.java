package io.supervised.engine.codec.mapping;

import org.jspecify.annotations.Nullable;

/** A tree does not fit the classes of this release. The message has the path and both types, and no value except an enum constant. */
public final class MismatchException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final @Nullable String path;

  public MismatchException(String message) {
    this(message, null);
  }

  private MismatchException(String message, @Nullable String path) {
    super(message);
    this.path = path;
  }

  /** The position of the value, if it is known. */
  @Nullable
  String path() {
    return path;
  }

  /** Takes a clause that describes what is wrong with the value at a position. */
  static MismatchException at(FieldPath path, String clause) {
    return new MismatchException("'" + path + "' " + clause, path.toString());
  }

  /** Attaches the application's exception for the log. As a cause, its message could reach the problem list with a secret in it. */
  public MismatchException after(Throwable failure) {
    addSuppressed(failure);
    return this;
  }

  static MismatchException at(FieldPath path, String stored, String wanted) {
    return at(path, "holds " + stored + ", but this release needs " + wanted);
  }
}
