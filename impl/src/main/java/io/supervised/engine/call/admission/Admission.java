package io.supervised.engine.call.admission;

import io.supervised.engine.base.problem.LossReport;
import io.supervised.engine.base.wire.ByteBudget;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.call.log.CallLog;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Decides which calls a node takes on, and reports those that it refuses. Thread-safe. */
public final class Admission {

  /** With fewer calls in flight to a child, their flow is not measured, so that a light load pays nothing. */
  private static final int BUSY_CHILD = 4;

  /** Likewise, the flows to nodes are measured only with calls in flight to more children than this. */
  private static final int BUSY_NODE = 64;

  /** A refusal stays in the problem list long enough for a periodic check to see it. */
  private static final Duration LISTED = Duration.ofMinutes(1);

  final CallMemory memory;
  final StartLimit starts;
  final ServiceTimes serviceTimes = new ServiceTimes();
  private final Flows flows = new Flows();
  private final ChildLocations cluster;
  private final LongSupplier clock;
  private final LossReport lackingTime =
      LossReport.of("overloaded", CallLog.LOG::callsShed, LISTED, CallLog.LOG);
  private final LossReport lackingMemory =
      LossReport.of("call-memory-full", CallLog.LOG::callMemoryFull, LISTED, CallLog.LOG);

  /** A call that this node is about to send. */
  public interface Outgoing {
    String child();

    CallKind kind();

    CallSize size();

    /** Distinguishes the called method from those of all types. */
    long methodKey();

    long timeoutNanos();

    /** Completes normally when the call ends in any way. */
    CompletableFuture<?> outcome();

    /** Whether it was refused or withdrawn, or has timed out. */
    boolean isUnanswered();
  }

  public Admission(ByteBudget memory, ChildLocations cluster, LongSupplier clock) {
    this.memory = new CallMemory(memory);
    this.starts = new StartLimit(clock.getAsLong());
    this.cluster = cluster;
    this.clock = clock;
  }

  /**
   * Admits a call of this node and counts it until it ends, or says whether it lacks time or memory.
   *
   * @param ahead the number of this node's calls in flight to the same child
   * @param calledChildren the number of children to which this node has calls in flight
   */
  public Decision decide(Outgoing call, int ahead, int calledChildren) {
    CallKind kind = call.kind();
    if (!kind.isOfApplication()) {
      return Decision.ADMIT;
    } else if (!memory.fits(kind, ahead, memory.neededFor(call.size()))) {
      return refuseForMemory(call.child());
    } else if (kind == CallKind.ORDINARY
        && !joinFlows(call, ahead >= BUSY_CHILD, calledChildren > BUSY_NODE)) {
      return refuseForTime(call.child());
    }
    memory.retain(call.size());
    var unused = call.outcome().thenRun(() -> memory.release(call.size()));
    return Decision.ADMIT;
  }

  private boolean joinFlows(Outgoing call, boolean busyChild, boolean busyNode) {
    if (!busyChild && !busyNode) {
      return true;
    }
    Object host = busyNode ? cluster.hostOf(call.child()) : null;
    Flows.InFlight admitted =
        flows.admit(call.child(), busyChild, host, call.methodKey(), call.timeoutNanos(), now());
    if (admitted != null) {
      var unused = call.outcome().thenRun(() -> admitted.end(!call.isUnanswered(), now()));
    }
    return admitted != null;
  }

  /** Returns the ticket of an incoming call from this node, whose memory is counted as that of an outgoing call. */
  public Ticket localTicket(String child, CallKind kind, long deadline) {
    return new Ticket(this, child, kind, deadline, 0);
  }

  /** Returns the ticket of a call from another node, and counts its memory until the ticket ends. */
  public Ticket remoteTicket(String child, CallKind kind, long deadline, int argumentBytes) {
    int bytes = CallSize.CALL_BYTES + argumentBytes;
    memory.add(bytes);
    return new Ticket(this, child, kind, deadline, bytes);
  }

  /** Gives a child a place among the starts, so that no call to it waits for one. */
  public void beginStart(String child) {
    starts.begin(child, now());
  }

  /** Frees the place of a start that has not taken place. */
  public void cancelStart(String child) {
    starts.cancel(child);
  }

  /** Frees the place of a start that has succeeded or failed. */
  public void endStart(String child) {
    starts.end(child, now());
  }

  /** To be called periodically while this node has calls in flight. */
  public void forgetIdleFlows() {
    flows.forgetIdle(now());
  }

  /** The calls that could not have finished by their deadlines. */
  public LossReport lackingTime() {
    return lackingTime;
  }

  /** The calls that did not fit into the memory. */
  public LossReport lackingMemory() {
    return lackingMemory;
  }

  /** The estimated heap of the unanswered calls. */
  public long usedBytes() {
    return memory.used();
  }

  Decision refuseForTime(String child) {
    lackingTime.add(child, 1);
    return Decision.LACKS_TIME;
  }

  Decision refuseForMemory(String child) {
    lackingMemory.add(child, 1);
    return Decision.LACKS_MEMORY;
  }

  long now() {
    return clock.getAsLong();
  }
}
