package io.supervised.engine.codec.tree;

/** A tree is too large or too deep to be encoded. */
public final class LimitExceededException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean depth;

  public LimitExceededException(boolean depth) {
    super(null, null, false, false);
    this.depth = depth;
  }

  public boolean isDepth() {
    return depth;
  }
}
