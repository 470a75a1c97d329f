package io.supervised.engine.call;

import io.supervised.SerializationException;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.call.CallFrame.Bytes;
import io.supervised.engine.call.CallFrame.Request;
import io.supervised.engine.call.CallFrame.Settled;
import io.supervised.engine.call.IncomingCalls.Arrival;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.core.NodeId;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds this node's calls in flight, in one {@link Outbox} per child. Thread-safe. */
final class OutgoingCalls implements CallTransport {

  private final ChildLocations cluster;
  private final PeerSessions sessions;
  private final IncomingCalls incoming;
  private final CallOutcomes outcomes;
  private final Scheduler scheduler;
  private final CallSweeper sweep;
  private final int capacity;
  private final LongSupplier clock;
  private final Map<String, Outbox> outboxes = new ConcurrentHashMap<>();
  private final Map<Long, Outbox> streams = new ConcurrentHashMap<>();
  private final Set<NodeId> leaving = ConcurrentHashMap.newKeySet();
  private final AtomicLong numbers = new AtomicLong();
  private volatile boolean closed;

  OutgoingCalls(
      ChildLocations cluster,
      PeerSessions sessions,
      IncomingCalls incoming,
      CallOutcomes outcomes,
      Scheduler scheduler,
      CallSweeper sweep,
      int capacity,
      LongSupplier clock) {
    this.cluster = cluster;
    this.sessions = sessions;
    this.incoming = incoming;
    this.outcomes = outcomes;
    this.scheduler = scheduler;
    this.sweep = sweep;
    this.capacity = capacity;
    this.clock = clock;
  }

  /** Whether calls from this node to the child are in flight. */
  boolean has(String child) {
    return outboxes.containsKey(child);
  }

  /** Whether any calls from this node are in flight. */
  boolean hasAny() {
    return !outboxes.isEmpty();
  }

  Stream<String> oneWayReceivers() {
    return outboxes.values().stream().filter(Outbox::hasOneWayCalls).map(Outbox::child);
  }

  boolean hasUndelivered() {
    return outboxes.values().stream().anyMatch(Outbox::hasUndelivered);
  }

  /** Accepts a call; its outcome is known by its deadline. */
  void add(PendingCall call) {
    while (true) {
      if (closed) {
        throw CallLog.LOG.leaving(call.child());
      }
      Outbox outbox = outboxes.computeIfAbsent(
          call.child(), child -> new Outbox(child, capacity, this, numbers::incrementAndGet));
      switch (outbox.add(call)) {
        case ACCEPTED -> {
          if (closed) {
            failAll(outbox); // close() may have run concurrently
          }
          sweep.schedule();
          return;
        }
        case FULL -> throw CallLog.LOG.tooManyInFlight(call.child(), capacity);
        case RETIRED -> outboxes.remove(call.child(), outbox);
      }
    }
  }

  /** Withdraws a call; false if it has been sent or has ended. */
  boolean withdraw(PendingCall call) {
    Outbox outbox = outboxes.get(call.child());
    return outbox != null && outbox.withdraw(call);
  }

  /** Ends expired calls, and calls that cannot be sent because the node has lost quorum. */
  void sweep() {
    boolean lost = cluster.hasLostQuorum();
    for (Outbox outbox : outboxes.values()) {
      outbox.expire(clock.getAsLong());
      if (lost) {
        outbox.failWaiting(call -> !call.isRepeatable(), outcomes::quorumLost);
      }
    }
  }

  void expire(String child) {
    Outbox outbox = outboxes.get(child);
    if (outbox != null) {
      outbox.expire(clock.getAsLong());
    }
  }

  /** Retries the waiting calls to one child. */
  void retry(String child) {
    Outbox outbox = outboxes.get(child);
    if (outbox != null) {
      outbox.retry();
    }
  }

  /** Retries the waiting calls to all children. */
  void retry() {
    outboxes.values().forEach(Outbox::retry);
  }

  /** Handles a node that runs no more calls; those that it has not answered did not run. */
  void onNodeLeft(NodeId node) {
    leaving.add(node);
    outboxes.values().forEach(outbox -> outbox.onNodeLeft(node));
  }

  void lost(Collection<NodeId> nodes) {
    leaving.removeAll(nodes);
    outboxes.values().forEach(outbox -> nodes.forEach(outbox::onNodeLost));
  }

  void close() {
    closed = true;
    outboxes.values().forEach(this::failAll);
  }

  private void failAll(Outbox outbox) {
    outbox.failWaiting(outcomes::leaving);
    outbox.failSent(outcomes::leftWaiting);
  }

  /** A call that was sent and has not ended. */
  @Nullable
  PendingCall find(CallId id) {
    Outbox outbox = streams.get(id.stream());
    return outbox == null ? null : outbox.find(id);
  }

  void answered(CallId id, Function<PendingCall, Outcome> outcome) {
    Outbox outbox = streams.get(id.stream());
    if (outbox != null) {
      outbox.answered(id, outcome);
    }
  }

  /** Handles a call that the host has started but whose outcome it cannot report. */
  void abandoned(CallId id) {
    Outbox outbox = streams.get(id.stream());
    if (outbox != null && !outbox.repeat(id)) {
      outbox.answered(id, outcomes::abandoned);
    }
  }

  /** Records the reported location of a call's child. */
  void recordLocation(CallId id, String location) {
    Outbox outbox = streams.get(id.stream());
    if (outbox != null) {
      cluster.recordLocation(outbox.child(), location);
    }
  }

  /** Discards the recorded location of a call's child, which was not found there. */
  void forgetLocation(CallId id) {
    Outbox outbox = streams.get(id.stream());
    if (outbox != null) {
      cluster.forgetLocation(outbox.child());
    }
  }

  /** Handles a temporary refusal. */
  void refused(NodeId by, CallId id, String detail) {
    Outbox outbox = streams.get(id.stream());
    if (outbox != null) {
      outbox.recordStartFailure(id, StartFailure.parse(detail));
      PendingCall call = detail.equals(IncomingCall.FROM_MAILBOX) ? outbox.find(id) : null;
      if (call != null) {
        call.markAccepted();
      }
    }
    if (outbox == null || !outbox.refused(id)) {
      sendSettled(by, id.stream()); // a late refusal: no outbox waits for the stream
    }
  }

  @Override
  public @Nullable NodeId hostOf(String child) {
    if (incoming.runs(child)) {
      return cluster.self();
    }
    NodeId host = cluster.hostOf(child);
    return host == null || leaving.contains(host) ? null : host;
  }

  @Override
  public boolean send(NodeId to, CallId id, PendingCall call) {
    if (to.equals(cluster.self())) {
      incoming.dispatch(
          arrival(to, id, call),
          new LocalReply(this, outcomes, to, id, call.plan().byReference()));
      return true;
    }
    PeerSession session = sessions.sessionTo(to);
    if (session == null || session.isFull()) {
      return false;
    }
    OptionalLong deadline = sessions.toPeerDeadline(session, call.deadline());
    if (deadline.isEmpty()) {
      return false;
    }
    Bytes arguments;
    try {
      arguments = Bytes.of(call.arguments().bytes());
    } catch (SerializationException failure) { // prepared as a local call, but the child has moved
      answered(id, same -> CallOutcomes.thrown(failure));
      return true;
    }
    return sessions.send(
        session,
        new Request(
            id,
            call.child(),
            call.plan().type(),
            call.plan().key(),
            deadline.getAsLong(),
            call.chain(),
            arguments,
            call.context()),
        hasSeveralInFlight(call.child()));
  }

  private boolean hasSeveralInFlight(String child) {
    Outbox outbox = outboxes.get(child);
    return outboxes.size() > 1 || (outbox != null && outbox.sentCount() > 1);
  }

  private static Arrival arrival(NodeId self, CallId id, PendingCall call) {
    return new Arrival(
        self,
        id,
        call.child(),
        call.plan().type(),
        call.plan().key(),
        call.arguments()::values,
        call.deadline(),
        call.chain(),
        call.context(),
        call.callerThread());
  }

  @Override
  public boolean isStartingHere(String child) {
    return incoming.isAboutToRun(child);
  }

  @Override
  public void registerStream(long stream, Outbox outbox) {
    streams.put(stream, outbox);
  }

  @Override
  public void unregisterStream(long stream) {
    streams.remove(stream);
  }

  @Override
  public void sendSettled(NodeId host, long stream) {
    if (host.equals(cluster.self())) {
      incoming.onSettled(host, stream);
      return;
    }
    PeerSession session = sessions.sessionTo(host);
    if (session != null) {
      sessions.send(session, new Settled(stream));
    }
  }

  @Override
  public void schedule(int millis, Runnable task) {
    scheduler.after(millis, task);
  }

  @Override
  public void removeOutbox(Outbox outbox) {
    outboxes.remove(outbox.child(), outbox);
  }

  @Override
  public Outcome nodeLostOutcome(PendingCall call, NodeId host) {
    return outcomes.nodeLost(call, host);
  }

  @Override
  public Outcome timeoutOutcome(PendingCall call, @Nullable NodeId host) {
    return outcomes.timedOut(call, host);
  }

  /**
   * Delivers a reply to a caller on the same node.
   *
   * @param host this node
   * @param byReference whether the caller gets what the child has returned, rather than a copy
   */
  private record LocalReply(
      OutgoingCalls calls, CallOutcomes outcomes, NodeId host, CallId id, boolean byReference)
      implements ReplyTo {

    @Override
    public void returned(@Nullable Object value) {
      calls.answered(
          id, call -> byReference ? outcomes.shared(value) : outcomes.copied(call.child(), value));
    }

    @Override
    public void threw(Throwable thrown) {
      calls.answered(
          id,
          call ->
              byReference ? CallOutcomes.thrown(thrown) : outcomes.copied(call.child(), thrown));
    }

    @Override
    public void abandoned() {
      calls.abandoned(id);
    }

    @Override
    public void refused(RefusalReason reason, String detail) {
      if (reason.isTemporary()) {
        calls.refused(host, id, detail);
      } else {
        calls.answered(id, call -> outcomes.refused(call, host, reason, detail));
      }
    }
  }
}
