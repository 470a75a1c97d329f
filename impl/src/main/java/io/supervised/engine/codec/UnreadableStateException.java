package io.supervised.engine.codec;

/** This release cannot restore a state. The state is retained, and the failed start does not count as a crash. */
public class UnreadableStateException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int version;

  public UnreadableStateException(String message, int version) {
    super(message);
    this.version = version;
  }

  /** The lowest {@code stateVersion} of a release that may be able to read the state. */
  public int version() {
    return version;
  }
}
