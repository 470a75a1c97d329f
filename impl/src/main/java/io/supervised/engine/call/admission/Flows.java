package io.supervised.engine.call.admission;

import io.supervised.engine.call.admission.Admission.Outgoing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The busy flows of this node's calls. A flow consists of the calls of one method, with similar deadlines, to one child
 * or to one node. A slow method therefore causes no refusal of another. Thread-safe.
 */
final class Flows {

  private final Map<Flow, FlowLimit> limits = new ConcurrentHashMap<>();

  /** A node has one for all methods, because its calls share its processors, its locks and its store. */
  private final Map<Destination, SendWindow> windows = new ConcurrentHashMap<>();

  private record Flow(Object target, long method, int timeoutMagnitude) {}

  private record Destination(Object node, int timeoutMagnitude) {}

  /** A call in flight. */
  @FunctionalInterface
  interface InFlight {
    InFlight UNMEASURED = (answered, now) -> {};

    /** To be called once; {@code answered} is false if the call was refused or withdrawn, or has timed out. */
    void end(boolean answered, long now);
  }

  /**
   * Admits a call, or returns null if it is not expected to finish in time.
   *
   * @param busyChild whether it joins the flow to its child
   * @param node null unless it joins the flow to that node
   */
  @Nullable
  InFlight admit(
      String child, boolean busyChild, @Nullable Object node, long method, long timeout, long now) {
    List<FlowLimit> passed = new ArrayList<>(2);
    for (Object target : new Object[] {node, busyChild ? child : null}) {
      if (target == null) {
        continue;
      }
      FlowLimit limit = limits.computeIfAbsent(
          new Flow(target, method, magnitudeOf(timeout)), flow -> new FlowLimit(now));
      SendWindow window = windows.get(new Destination(target, magnitudeOf(timeout)));
      if (!limit.admits(child, timeout, window != null && window.hasLongQueue(now), now)) {
        return null;
      }
      passed.add(limit);
    }
    passed.forEach(limit -> limit.begin(child));
    return (answered, end) ->
        passed.forEach(limit -> limit.end(child, now, timeout, answered, end));
  }

  /** Adds an admitted call to the window of a node. Returns the task that must run once when the call ends. */
  Runnable enterWindow(Object node, Outgoing call, LongSupplier clock) {
    Runnable[] leave = new Runnable[1];
    // Atomic with forgetIdle, because no sweep would release a call from a forgotten window.
    windows.compute(new Destination(node, magnitudeOf(call.timeoutNanos())), (same, known) -> {
      long now = clock.getAsLong();
      SendWindow window = known == null ? new SendWindow(now) : known;
      SendWindow.Place place = window.enter(call, now);
      leave[0] = () -> window.leave(place, clock.getAsLong());
      return window;
    });
    return leave[0];
  }

  private static int magnitudeOf(long timeout) {
    return Long.numberOfLeadingZeros(timeout);
  }

  /** See {@link SendWindow#release}. */
  void release(List<Outgoing> allowed, List<Outgoing> late, long now) {
    windows.values().forEach(window -> window.release(allowed, late, now));
  }

  /** A call that joins a flow at this moment goes uncounted, which only delays a limit. */
  void forgetIdle(long now) {
    limits.values().removeIf(limit -> limit.isIdle(now));
    for (Destination each : windows.keySet()) {
      windows.computeIfPresent(each, (same, window) -> window.isIdle() ? null : window);
    }
  }
}
