package io.supervised.engine.codec.tree;

/** A tree is too large to be encoded. */
public final class LimitExceededException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public LimitExceededException() {
    super(null, null, false, false);
  }
}
