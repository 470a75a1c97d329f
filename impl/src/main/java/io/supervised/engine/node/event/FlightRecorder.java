package io.supervised.engine.node.event;

import io.supervised.engine.call.monitor.CallTimer;

/** Records the events of a node while Flight Recorder is in use, if the runtime has that module. */
public final class FlightRecorder implements SupervisorListener {

  @Override
  public void onEvent(SupervisorEvent event) {
    if (CallTimer.mayBeRecording()) {
      FlightEvents.commit(event);
    }
  }

  @Override
  public boolean watchesActivations() {
    return CallTimer.mayBeRecording();
  }
}
