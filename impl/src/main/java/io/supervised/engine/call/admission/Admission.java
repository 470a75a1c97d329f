package io.supervised.engine.call.admission;

import io.supervised.engine.base.limit.Threshold;
import io.supervised.engine.base.problem.LossReport;
import io.supervised.engine.base.wire.ByteBudget;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.call.log.CallLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides which calls a node takes on and when it sends them, and reports those that it refuses. Thread-safe. */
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
  private final int busyNode = Threshold.SENT_CALLS.or(BUSY_NODE);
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

    long deadline();

    /**
     * False if a child or a unit of work waits for it, which would delay other calls. Also false if its method returns a
     * stage, because any number of those can run at once.
     */
    boolean mayStayUnsent();

    /** Must not block, and must take no lock. */
    void allowSending();

    boolean isSent();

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
   * Admits a call of this node and counts it until it ends, or says whether it lacks time or memory. An admitted call is
   * {@linkplain Outgoing#allowSending allowed to be sent} at once, or by {@link #releaseUnsent}.
   *
   * @param ahead the number of this node's calls in flight to the same child
   * @param calledChildren the number of children to which this node has calls in flight
   */
  public Decision decide(Outgoing call, int ahead, int calledChildren) {
    CallKind kind = call.kind();
    if (!kind.isOfApplication()) {
      call.allowSending();
      return Decision.ADMIT;
    } else if (!memory.fits(kind, ahead, memory.neededFor(call.size()))) {
      return refuseForMemory(call.child());
    }
    boolean ordinary = kind == CallKind.ORDINARY;
    Object host = ordinary && calledChildren > busyNode ? cluster.hostOf(call.child()) : null;
    Flows.InFlight inFlight = joinFlows(call, ordinary && ahead >= BUSY_CHILD, host);
    if (inFlight == null) {
      return refuseForTime(call.child());
    }
    memory.retain(call.size());
    Runnable leaveWindow =
        host != null && call.mayStayUnsent() ? flows.enterWindow(host, call, clock) : null;
    if (leaveWindow == null) {
      call.allowSending();
    }
    var _ = call.outcome().thenRun(() -> end(call, inFlight, leaveWindow));
    return Decision.ADMIT;
  }

  /** Returns null for a refusal. The host is null unless the call joins the flow to it. */
  private Flows.@Nullable InFlight joinFlows(
      Outgoing call, boolean busyChild, @Nullable Object host) {
    return busyChild || host != null
        ? flows.admit(call.child(), busyChild, host, call.methodKey(), call.timeoutNanos(), now())
        : Flows.InFlight.UNMEASURED;
  }

  private void end(Outgoing call, Flows.InFlight inFlight, @Nullable Runnable leaveWindow) {
    memory.release(call.size());
    if (leaveWindow != null) {
      leaveWindow.run();
    }
    inFlight.end(!call.isUnanswered(), now());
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

  /**
   * Decides on the calls that wait unsent. To be called about 50 times per second while this node has calls in flight.
   *
   * @param send receives each call that is now allowed to be sent
   * @param refuse ends a call for lack of time; false if it has been sent or has ended
   */
  public void releaseUnsent(Consumer<Outgoing> send, Predicate<Outgoing> refuse) {
    List<Outgoing> allowed = new ArrayList<>();
    List<Outgoing> late = new ArrayList<>();
    flows.forgetIdle(now());
    flows.release(allowed, late, now());
    // The late calls come first, because a later call to the same child would take them along.
    late.stream().filter(refuse).forEach(call -> lackingTime.add(call.child(), 1));
    allowed.forEach(send);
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
