package io.supervised.engine.call.admission;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The busy flows of this node's calls. A flow consists of the calls of one method, with similar deadlines, to one child
 * or to one node. A slow method therefore causes no refusal of another. Thread-safe.
 */
final class Flows {

  private final Map<Flow, FlowLimit> limits = new ConcurrentHashMap<>();

  private record Flow(Object target, long method, int timeoutMagnitude) {}

  /** A call in flight. */
  @FunctionalInterface
  interface InFlight {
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
          new Flow(target, method, Long.numberOfLeadingZeros(timeout)), flow -> new FlowLimit(now));
      if (!limit.admits(child, timeout, now)) {
        return null;
      }
      passed.add(limit);
    }
    passed.forEach(limit -> limit.begin(child));
    return (answered, end) ->
        passed.forEach(limit -> limit.end(child, now, timeout, answered, end));
  }

  /** A call that joins a flow at this moment goes uncounted, which only delays a limit. */
  void forgetIdle(long now) {
    limits.values().removeIf(limit -> limit.isIdle(now));
  }
}
