package io.supervised.engine.node.event;

import io.supervised.engine.call.CallTimer;

/** Adds Flight Recorder events to a node, if the runtime has that module. */
public final class FlightRecorder {

  private FlightRecorder() {}

  /** Returns the listener that records this node's events, or one that ignores them if Flight Recorder is not available. */
  public static SupervisorListener listener() {
    return CallTimer.RECORDABLE ? FlightEvents::commit : SupervisorListener.NONE;
  }
}
