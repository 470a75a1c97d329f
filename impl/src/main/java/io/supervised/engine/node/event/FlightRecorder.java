package io.supervised.engine.node.event;

import io.supervised.engine.call.CallTimer;

/** Adds Flight Recorder events to a node, if the runtime has that module. */
public final class FlightRecorder {

  private FlightRecorder() {}

  /** Returns the listener that records this node's events while Flight Recorder is in use. */
  public static SupervisorListener listener() {
    return event -> {
      if (CallTimer.mayBeRecording()) {
        FlightEvents.commit(event);
      }
    };
  }
}
