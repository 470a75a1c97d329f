package io.supervised.engine.jfr;

import io.supervised.engine.event.SupervisorListener;

/** Whether there is a Flight Recorder: runtimes can be built without its module, and servers can hide it from applications. */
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

  /** The listener, with all that it hears of this node recorded before. */
  public static SupervisorListener recorded(SupervisorListener listener) {
    return PRESENT ? new FlightListener(listener) : listener;
  }
}
