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

  /** Wraps the listener so that this node's events are recorded before it receives them, if Flight Recorder is available. */
  public static SupervisorListener recorded(SupervisorListener listener) {
    return PRESENT ? new FlightListener(listener) : listener;
  }
}
