package io.supervised.engine.call.admission;

import java.lang.reflect.Method;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides on one incoming call, from its arrival to its reply. It has no lock: the mailbox and the state of the call
 * order the accesses of different threads.
 */
public final class Ticket {

  /** An expired call is refused this much later, so that the refusal does not race with its caller's timeout. */
  private static final long EXPIRY_DELAY = TimeUnit.MILLISECONDS.toNanos(100);

  /** Other calls may pass a call for this share of its time, so that they do not use up its deadline. */
  private static final double YIELDING_SHARE = 0.1;

  private final Admission node;
  private final String child;
  private final CallKind kind;
  private final long deadline;
  private final int bytes;

  /** Null unless the call is judged by the durations of its method. */
  private @Nullable Method measured;

  private boolean first;
  private long queuedAt;
  private long begunAt;

  Ticket(Admission node, String child, CallKind kind, long deadline, int bytes) {
    this.node = node;
    this.child = child;
    this.kind = kind;
    this.deadline = deadline;
    this.bytes = bytes;
  }

  /** Whether the call starts its child at once, because a lock or the start of its caller may be waiting for it. */
  public boolean passesStartLimit(boolean callerIsChild) {
    return callerIsChild || kind.holdsLocks();
  }

  /** Decides whether any other call may start its child; {@code hasWaited} says whether it was told to wait before. */
  public Decision decideStart(boolean hasWaited) {
    Decision start = node.starts.decide(child, deadline, hasWaited, node.now());
    if (start == Decision.LACKS_TIME) {
      return node.refuseForTime(child);
    }
    return start == Decision.WAIT && !hasWaited && !fitsBehind(1)
        ? node.refuseForMemory(child)
        : start;
  }

  /**
   * Decides whether the call may enter a mailbox in which that many others wait.
   *
   * @param method null for a reliable message, which is useful even if it ends late
   * @param first whether it is the first call of its activation, which is not shed, because it may have created the
   *     entity
   */
  public Decision decideEntry(@Nullable Method method, boolean first, int waiting) {
    this.measured = kind.holdsLocks() ? null : method;
    this.first = first;
    this.queuedAt = node.now();
    return first || fitsBehind(waiting) ? Decision.ADMIT : node.refuseForMemory(child);
  }

  private boolean fitsBehind(int waiting) {
    return bytes == 0 || node.memory.fits(kind, waiting, bytes);
  }

  /** Decides whether the call may stay in its mailbox; {@code setAside} says that it waits for a background slot. */
  public Decision decideStay(boolean setAside, long now) {
    if (now - deadline >= EXPIRY_DELAY) {
      if (measured != null) {
        node.serviceTimes.expired(child, measured, queuedAt, deadline, now);
      }
      return Decision.EXPIRED;
    } else if (setAside && deadline - now < (deadline - queuedAt) * ServiceTimes.MARGIN_SHARE) {
      return Decision.LACKS_TIME; // it is not reported, because its sender repeats it
    }
    return measured != null
            && !first
            && node.serviceTimes.isTooLate(child, measured, queuedAt, deadline, now)
        ? node.refuseForTime(child)
        : Decision.ADMIT;
  }

  /** Decides whether the call may run, once it has the turn. */
  public Decision decideRun() {
    begunAt = node.now();
    // Invariant S6: no call starts after its deadline.
    return begunAt - deadline >= 0 ? Decision.EXPIRED : decideStay(false, begunAt);
  }

  /** Whether the call has enough time to let later ones pass. */
  public boolean hasTimeToYield() {
    return node.now() - queuedAt < (deadline - queuedAt) * YIELDING_SHARE;
  }

  /** To be called once, when the call is answered or refused. */
  public void end(boolean hasRun) {
    node.memory.add(-bytes);
    if (hasRun && measured != null && ServiceTimes.isSample(queuedAt, deadline, begunAt)) {
      node.serviceTimes.record(child, measured, queuedAt, deadline, begunAt, node.now());
    }
  }
}
