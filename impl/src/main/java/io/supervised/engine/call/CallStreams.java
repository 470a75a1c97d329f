package io.supervised.engine.call;

import io.supervised.SerializationException;
import io.supervised.engine.call.IncomingCalls.Arrival;
import io.supervised.engine.call.PeerSessions.Session;
import io.supervised.engine.call.frame.CallFrame.Bytes;
import io.supervised.engine.call.frame.CallFrame.Request;
import io.supervised.engine.call.frame.CallFrame.Settled;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.call.frame.RefusalReason;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.core.member.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Connects each {@link CallOutbox} to the host of its child: sends the calls of a stream to this node or another one, and passes each reply to
 * the outbox of its stream. Thread-safe.
 */
final class CallStreams {

  private final ChildLocations cluster;
  private final PeerSessions sessions;
  private final IncomingCalls incoming;
  private final CallOutcomes outcomes;
  private final CallPlans plans;
  private final Map<Long, CallOutbox> outboxes = new ConcurrentHashMap<>(); // by stream
  private final Set<NodeId> leaving = ConcurrentHashMap.newKeySet();
  private final AtomicLong numbers = new AtomicLong();

  CallStreams(
      LocalCallContext local, PeerSessions sessions, IncomingCalls incoming, CallPlans plans) {
    this.cluster = local.cluster();
    this.sessions = sessions;
    this.incoming = incoming;
    this.outcomes = local.outcomes();
    this.plans = plans;
  }

  /** A number for a call or a stream, greater than all earlier ones. */
  long nextNumber() {
    return numbers.incrementAndGet();
  }

  /** Returns the number of a new stream, whose replies go to the outbox. */
  long begin(CallOutbox outbox) {
    long stream = nextNumber();
    outboxes.put(stream, outbox);
    return stream;
  }

  void end(long stream) {
    outboxes.remove(stream);
  }

  /** Stops choosing a node that runs no more calls as a host. */
  void avoid(NodeId node) {
    leaving.add(node);
  }

  void forget(Collection<NodeId> removedNodes) {
    leaving.removeAll(removedNodes);
  }

  /** Whether a call that this node has just refused temporarily waits for the start of its child here. */
  boolean isAboutToRunHere(String child) {
    return incoming.isAboutToRun(child);
  }

  /** A call that was sent and has not ended. */
  @Nullable
  PendingCall find(CallId id) {
    CallOutbox outbox = outboxes.get(id.stream());
    return outbox == null ? null : outbox.find(id);
  }

  /** Records that the read-only method of a call may change another child. */
  void changesOthers(CallId id) {
    PendingCall call = find(id);
    if (call != null) {
      call.changesOthers = true;
    }
  }

  /** Whether a call must stay behind an earlier one, which the same code may have made. */
  boolean isOrdered(CallId id) {
    CallOutbox outbox = outboxes.get(id.stream());
    return outbox != null && outbox.hasAsynchronousBefore(id);
  }

  void answered(CallId id, Function<PendingCall, Outcome> outcome) {
    CallOutbox outbox = outboxes.get(id.stream());
    if (outbox != null) {
      outbox.answered(id, outcome);
    }
  }

  /** Handles a call that the host has started but whose outcome it cannot report. */
  void abandoned(CallId id) {
    CallOutbox outbox = outboxes.get(id.stream());
    if (outbox != null && !outbox.repeat(id)) {
      outbox.answered(id, outcomes::abandoned);
    }
  }

  /** The child of a stream that has not ended. */
  Optional<String> childOf(CallId id) {
    return Optional.ofNullable(outboxes.get(id.stream())).map(CallOutbox::child);
  }

  /** Handles a temporary refusal. */
  void refused(NodeId by, CallId id, String detail) {
    CallOutbox outbox = outboxes.get(id.stream());
    if (outbox == null || !outbox.refused(id, detail)) {
      sendSettled(by, id.stream()); // a late refusal: no outbox waits for the stream
    }
  }

  /** Notifies the host that all calls of a broken stream are accounted for. */
  void sendSettled(NodeId host, long stream) {
    if (host.equals(cluster.self())) {
      incoming.onSettled(host, stream);
    } else {
      sessions.send(host, new Settled(stream));
    }
  }

  @Nullable
  NodeId hostOf(String child) {
    if (incoming.runs(child)) {
      return cluster.self();
    }
    NodeId host = cluster.hostOf(child);
    return host == null || leaving.contains(host) ? null : host;
  }

  /** Sends a call, which may be answered before this returns; false if it was definitely not sent. */
  boolean send(NodeId to, CallId id, PendingCall call, boolean blocking, boolean expectMore) {
    CallPlan plan = call.plan();
    if (to.equals(cluster.self())) {
      incoming.dispatch(
          new Arrival(
              to,
              id,
              call.child(),
              plan.type(),
              plan.key(),
              guard -> call.arguments(),
              0,
              call.deadline(),
              call.chain(),
              call.headersToSend(incoming.local.clock()),
              null,
              call.callerThread(),
              blocking),
          new LocalReply(this, to, id));
      return true;
    }
    Session session = sessions.sessionTo(to);
    if (session == null || session.isFull()) {
      return false;
    }
    OptionalLong deadline = session.toPeerDeadline(call.deadline());
    if (deadline.isEmpty()) {
      return false;
    }
    Bytes arguments;
    try {
      arguments = Bytes.of(call.encodedArguments());
    } catch (SerializationException failure) { // prepared as a local call, but the child has moved
      answered(id, same -> CallOutcomes.thrown(failure));
      return true;
    }
    CallHeaders headers = call.headersToSend(incoming.local.clock());
    boolean foreign = incoming.local.rolloutFor(call.child()).isForeign(to.incarnation());
    List<String> context = foreign ? headers.encode(plans.contractOf(plan)) : headers.encode();
    long due = deadline.getAsLong();
    Request request = new Request(
        id, call.child(), plan.type(), plan.key(), due, call.chain(), arguments, context, blocking);
    return session.send(request, expectMore);
  }

  /** Delivers a reply to a caller on the same node. */
  private record LocalReply(CallStreams streams, NodeId self, CallId id) implements ReplyTo {

    @Override
    public void returned(@Nullable Object value) {
      streams.answered(id, call -> streams.outcomes.returnedHere(call.child(), call.plan(), value));
    }

    @Override
    public void threw(Throwable thrown) {
      streams.answered(id, call -> streams.outcomes.threwHere(call.child(), call.plan(), thrown));
    }

    @Override
    public void changesOthers() {
      streams.changesOthers(id);
    }

    @Override
    public boolean isOrdered() {
      return streams.isOrdered(id);
    }

    @Override
    public void abandoned() {
      streams.abandoned(id);
    }

    @Override
    public void refused(RefusalReason reason, String detail) {
      if (reason.isTemporary()) {
        streams.refused(self, id, detail);
      } else {
        streams.answered(id, call -> streams.outcomes.refused(call, self, reason, detail));
      }
    }
  }
}
