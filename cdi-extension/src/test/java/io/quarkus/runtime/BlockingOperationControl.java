package io.quarkus.runtime;

/** Stands in for the class by which the engine recognizes an event loop of Quarkus. */
public final class BlockingOperationControl {

  public static final String EVENT_LOOP = "test-event-loop";

  private BlockingOperationControl() {}

  public static boolean isBlockingAllowed() {
    return !Thread.currentThread().getName().equals(EVENT_LOOP);
  }
}
