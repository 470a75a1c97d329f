package io.supervised.engine.node.event;

/** Detects whether Flight Recorder is available: runtimes can be built without its module, and servers can hide it from applications. */
public final class FlightRecorder {

  static final boolean PRESENT = isPresent();

  private FlightRecorder() {}

  private static boolean isPresent() {
    try {
      return Class.forName("jdk.jfr.Event", false, FlightRecorder.class.getClassLoader()) != null;
    } catch (ClassNotFoundException | LinkageError missing) {
      return false;
    }
  }

  /** Returns the listener that records this node's events, or one that ignores them if Flight Recorder is not available. */
  public static SupervisorListener listener() {
    return PRESENT ? FlightEvents::commit : SupervisorListener.NONE;
  }
}
