package io.supervised.engine.codec;

/**
 * Thrown if a state was written by a newer version and cannot be restored here. It is retained for nodes that can
 * restore it.
 */
public final class NewerStateException extends UnreadableStateException {

  private static final long serialVersionUID = 1L;

  public NewerStateException(String message) {
    this(message, 0);
  }

  public NewerStateException(String message, int version) {
    super(message, version);
  }

  /** Creates the exception for a state whose format this version does not know. */
  public static NewerStateException unknownFormat() {
    return EvolutionLog.LOG.unknownFormat();
  }
}
