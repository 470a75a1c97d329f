package io.supervised.engine.node.event;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Times a call for a recording. Costs nothing while there is none: the JDK then leaves the methods of events empty. */
public final class CallTimer {

  private final FlightEvents.@Nullable Call event;

  private CallTimer(FlightEvents.@Nullable Call event) {
    this.event = event;
  }

  /** Starts timing a call. */
  public static CallTimer begin() {
    if (!FlightRecorder.PRESENT) {
      return new CallTimer(null);
    }
    FlightEvents.Call event = new FlightEvents.Call();
    event.begin();
    return new CallTimer(event);
  }

  /** Stops timing, and returns whether the call took long enough for {@link #record}. */
  public boolean isSlow() {
    if (event == null) {
      return false;
    }
    event.end();
    return event.shouldCommit();
  }

  /**
   * Records the call.
   *
   * @param host the node of the child, or empty if it is unknown
   */
  public void record(String child, Method method, String host, @Nullable Throwable failure) {
    if (event != null) {
      event.describe(child, method, host, failure);
      event.commit();
    }
  }
}
