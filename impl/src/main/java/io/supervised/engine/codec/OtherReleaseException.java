package io.supervised.engine.codec;

/** This node has not run a call or delivery, because it lacks something that another release in the cluster may have. */
public final class OtherReleaseException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean moving;

  public OtherReleaseException(String message, boolean moving) {
    super(message, null, false, false);
    this.moving = moving;
  }

  /** Whether the child is moving to a node of that release, so that another attempt will succeed soon. */
  public boolean isMoving() {
    return moving;
  }
}
