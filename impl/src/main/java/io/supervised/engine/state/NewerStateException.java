package io.supervised.engine.state;

/** A state that a newer build has written can't be restored here; it is kept for nodes that can. */
public final class NewerStateException extends UnreadableStateException {

  private static final long serialVersionUID = 1L;

  public NewerStateException(String message) {
    this(message, 0);
  }

  NewerStateException(String message, int version) {
    super(message, version);
  }

  /** Not even how it is kept is known here. */
  public static NewerStateException unknownFormat() {
    return StateMessages.MESSAGES.unknownFormat();
  }
}
