package io.supervised.engine.jfr;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Times a call for a recording. Costs nothing while there is none: the JDK then leaves the methods of events empty. */
public final class CallTimer {

  private final FlightEvents.@Nullable Call event;

  private CallTimer(FlightEvents.@Nullable Call event) {
    this.event = event;
  }

  /** The call begins. */
  public static CallTimer begin() {
    if (!FlightRecorder.PRESENT) {
      return new CallTimer(null);
    }
    FlightEvents.Call event = new FlightEvents.Call();
    event.begin();
    return new CallTimer(event);
  }

  /** The call has ended; whether it took long enough for {@link #record}. */
  public boolean isSlow() {
    if (event == null) {
      return false;
    }
    event.end();
    return event.shouldCommit();
  }

  /**
   * Records it.
   *
   * @param host the node of the child, or nothing if that is not known
   */
  public void record(String child, Method method, String host, @Nullable Throwable failure) {
    if (event != null) {
      event.was(child, method, host, failure);
      event.commit();
    }
  }
}
