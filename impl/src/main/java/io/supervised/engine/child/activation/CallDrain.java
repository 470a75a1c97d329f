package io.supervised.engine.child.activation;

import io.supervised.engine.child.mailbox.Delivery;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Lets the running calls of a closing segment end before any of its children stops. A stopped child runs nowhere until
 * the segment is released, so a call that needs it would wait until its deadline. The children hold all other work.
 */
public final class CallDrain {

  /** A call that has run for this long may be waiting for a child or a unit elsewhere, which calls this segment. */
  private static final long INDIRECT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A call that has run for this long may be waiting for an asynchronous call, which does not name its caller. */
  private static final long ASYNCHRONOUS_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final long begun = System.nanoTime();

  /**
   * Admits the calls on which the running ones may depend. Stops the children instead, and returns true, once each has
   * answered its calls or has used up its stop timeout.
   */
  public boolean tryStop(List<LiveChild> children, Runnable stop) {
    long elapsed = System.nanoTime() - begun;
    children.forEach(LiveChild::hold);
    if (stopIfAnswered(children, elapsed, stop)) {
      return true;
    }
    admitAwaitedCalls(children, elapsed);
    return false;
  }

  /**
   * A held reply counts, because that of a unit waits for its participants. The steps of a unit pass a hold, so the
   * idle children pause until they have stopped.
   */
  private static boolean stopIfAnswered(List<LiveChild> children, long elapsed, Runnable stop) {
    Set<LiveChild> paused = children.stream()
        .filter(child -> child.mailbox().pauseIfIdle())
        .collect(Collectors.toSet());
    try {
      List<LiveChild> awaited = children.stream()
          .filter(child ->
              child.hasRunPermit() && (!paused.contains(child) || child.calls().owesReplyFor(0)))
          .toList();
      if (awaited.stream().anyMatch(child -> elapsed < stopTimeoutNanos(child))) {
        awaited.forEach(child -> child.end().announceStop());
        return false;
      }
      stop.run();
      awaited.stream()
          .filter(child -> child.calls().owesReplyFor(stopTimeoutNanos(child)))
          .forEach(child -> child.end().expireStopTimeout());
      return true;
    } finally {
      paused.forEach(child -> child.mailbox().leave());
    }
  }

  private static long stopTimeoutNanos(LiveChild child) {
    return child.plan().stopTimeout().toNanos();
  }

  private static void admitAwaitedCalls(List<LiveChild> children, long elapsed) {
    List<LiveChild> busy = children.stream()
        .filter(child -> child.hasRunPermit() && child.calls().isBusyFor(0))
        .toList();
    Set<String> callers =
        busy.stream().map(child -> child.plan().name()).collect(Collectors.toSet());
    // The thresholds rise, or the admitted calls could keep admitting further ones.
    boolean indirect = isAnyBusyFor(busy, Math.max(INDIRECT_NANOS, elapsed / 2));
    boolean any = isAnyBusyFor(busy, Math.max(ASYNCHRONOUS_NANOS, elapsed / 2));
    for (LiveChild child : children) {
      boolean idle = !callers.contains(child.plan().name());
      List<Delivery> held = child.mailbox().held();
      held.stream()
          .filter(call -> !Collections.disjoint(call.chain(), callers)
              || (idle
                  && indirect
                  && (any || call.joins() != null || !call.chain().isEmpty())))
          .findFirst()
          .ifPresent(call -> child.mailbox().admit(call.mayOvertake() ? call : held.get(0)));
    }
  }

  private static boolean isAnyBusyFor(List<LiveChild> children, long nanos) {
    return children.stream().anyMatch(child -> child.calls().isBusyFor(nanos));
  }
}
