package io.supervised.engine.call;

import io.supervised.SerializationException;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.base.wire.ByteBudget;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.base.wire.SendQueue;
import io.supervised.engine.call.IncomingCalls.Arrival;
import io.supervised.engine.call.PeerSessions.Session;
import io.supervised.engine.call.admission.Admission;
import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.call.frame.Envelope;
import io.supervised.engine.call.frame.FrameCodec;
import io.supervised.engine.call.frame.RefusalReason;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.call.location.LocalChildren;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.core.member.NodeId;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles the outgoing and incoming calls of this node. Thread-safe.
 *
 * <p>Lifecycle: receives frames and makes calls from its creation until {@link #close}.
 */
public final class CallExchange implements FrameChannel.Receiver, AutoCloseable {

  private final ChildLocations cluster;
  private final Codec codec;

  private final Admission admission;
  private final CallOutcomes outcomes;
  private final PeerSessions sessions;
  private final IncomingCalls incoming;
  private final CallStreams streams;
  private final OutgoingCalls outgoing;
  private final DeadlockDetector deadlocks;
  private final CallRouter router;
  private final LeaveNotice leaveNotice = new LeaveNotice();
  private final AtomicBoolean warned = new AtomicBoolean();
  private final Map<Class<?>, BiConsumer<NodeId, CallFrame>> handlers = new ConcurrentHashMap<>();

  /**
   * Creates the exchange of a node.
   *
   * @param beans the classes of all beans
   * @param chains the call chains in which the code of children runs
   * @param scheduler runs retries and sweeps, which may block on the network
   * @param blockingExecutor runs tasks that may block on other processes, each on its own thread
   * @param callbacks runs the completion callbacks of calls; never rejects a task and never blocks
   * @param clock monotonic, in nanoseconds
   */
  public CallExchange(
      CallOptions options,
      ChildLocations cluster,
      LocalChildren children,
      Collection<Class<?>> beans,
      CallChains chains,
      Codec codec,
      FrameChannel channel,
      Scheduler scheduler,
      Executor blockingExecutor,
      Executor callbacks,
      LongSupplier clock) {
    this.cluster = cluster;
    this.codec = codec;
    this.admission = new Admission(ByteBudget.quarterOfHeap(), cluster, clock);
    this.outcomes = new CallOutcomes(codec, cluster);
    this.sessions =
        new PeerSessions(cluster, to -> new SendQueue(channel, blockingExecutor, to), clock);

    LocalCallContext local = new LocalCallContext(
        cluster,
        children,
        chains,
        codec,
        outcomes,
        admission,
        scheduler,
        clock,
        options.propagation());
    this.incoming = new IncomingCalls(local);
    CallPlans plans = new CallPlans(List.copyOf(beans), options.deadline());
    this.streams = new CallStreams(local, sessions, incoming, plans);
    this.outgoing = new OutgoingCalls(local, streams, this::sweep, options.outstanding());
    children
        .host()
        .ifPresent(host -> host.deliveries()
            .sendThrough(new MessageTransport(local, outgoing, options.deadline(), callbacks)));
    this.deadlocks = new DeadlockDetector(local, sessions, incoming, streams, outgoing);
    CallSender sender = new CallSender(local, plans, incoming, outgoing, deadlocks);
    this.router = new CallRouter(sender, callbacks);
  }

  /** Passes the frames of a kind that belongs to no call to a handler, which must not block. */
  public <F extends CallFrame> void handle(Class<F> kind, BiConsumer<NodeId, F> handler) {
    handlers.put(kind, (from, frame) -> handler.accept(from, kind.cast(frame)));
  }

  /** Sends a frame to the {@linkplain #handle handler} of a member. Returns false if it was certainly not sent. */
  public boolean send(NodeId to, CallFrame frame) {
    return sessions.send(to, frame);
  }

  public Admission admission() {
    return admission;
  }

  public CallRouter router() {
    return router;
  }

  /** Ends expired and deadlocked calls, and returns whether others are in flight. */
  boolean sweep() {
    outgoing.sweep();
    deadlocks.sweep();
    return outgoing.hasAny();
  }

  /** Whether one-way calls of this node have yet to reach a mailbox, so that they would be lost if it left. */
  public boolean hasUndelivered() {
    return outgoing.hasUndelivered();
  }

  /** The children to which calls of this node are in flight. */
  public Stream<String> receivers() {
    return outgoing.receivers();
  }

  /** The children to which this node has made one-way calls without a deadline that have not ended. */
  public Stream<String> oneWayReceivers() {
    return outgoing.oneWayReceivers();
  }

  /** Retries the waiting calls to a child whose start on this node has succeeded, has failed or has found no child. */
  public void onStartOutcome(String child) {
    incoming.onStartOutcome(child);
    outgoing.retry(child);
  }

  /** Handles ended incarnations: their calls are disregarded, and calls sent to them may or may not have run. */
  public void onNodesRemoved(Collection<NodeId> nodes) {
    outgoing.lost(nodes);
    leaveNotice.stopAwaiting(nodes);
    sessions.forget(nodes);
    incoming.onNodesRemoved(nodes);
  }

  /**
   * Stops running incoming calls and notifies the other members, so that they reroute their calls and none ends with an
   * unknown outcome. To be called after the children of this node have stopped, before it leaves.
   *
   * @return a future that completes when all other members have acknowledged the notice or are gone
   */
  public CompletableFuture<Void> leave() {
    incoming.close();
    return leaveNotice.begin();
  }

  @Override
  public void receive(UUID from, byte[] bytes, int offset, int length) {
    SendQueue.unpack(from, bytes, offset, length, this::receiveFrame);
  }

  @Override
  public boolean mayBlock() {
    return false;
  }

  private void receiveFrame(UUID from, byte[] bytes, int offset, int length) {
    Envelope envelope;
    try {
      envelope = FrameCodec.decode(bytes, offset, length);
    } catch (IOException malformed) {
      if (warned.compareAndSet(false, true)) {
        CallLog.LOG.malformed(String.valueOf(malformed.getMessage()));
      }
      return;
    }
    Session session = sessions.onFrame(from, envelope);
    if (session != null) {
      dispatch(session, envelope);
    }
  }

  private void dispatch(Session session, Envelope envelope) {
    CallFrame frame = envelope.frame();
    NodeId from = envelope.from();
    if (frame instanceof CallFrame.Request request) {
      dispatch(session, request);
    } else if (frame instanceof CallFrame.UnknownRequest request) {
      new RemoteReply(session, codec, request.id())
          .refused(RefusalReason.UNKNOWN_KIND, Integer.toString(request.kind()));
    } else if (frame instanceof CallFrame.Returned returned) {
      streams.answered(returned.id(), call -> call.returned(returned.result()));
    } else if (frame instanceof CallFrame.Threw threw) {
      streams.answered(threw.id(), call -> outcomes.threw(call.child(), threw.thrown(), from));
    } else if (frame instanceof CallFrame.Unsendable unsendable) {
      streams.answered(
          unsendable.id(),
          call -> outcomes.unsendable(
              call.child(), unsendable.message(), unsendable.type(), unsendable.path()));
    } else if (frame instanceof CallFrame.Refused refused) {
      onRefused(from, refused);
    } else if (frame instanceof CallFrame.Abandoned abandoned) {
      streams.abandoned(abandoned.id());
    } else if (frame instanceof CallFrame.ChangesOthers report) {
      streams.changesOthers(report.id());
    } else if (frame instanceof CallFrame.Leaving) {
      outgoing.onNodeLeft(from);
      session.send(new CallFrame.LeavingNoted());
    } else if (frame instanceof CallFrame.LeavingNoted) {
      leaveNotice.stopAwaiting(List.of(from));
    } else if (frame instanceof CallFrame.Detection detection) {
      deadlocks.receive(from, detection);
    } else if (frame instanceof CallFrame.Settled settled) {
      incoming.onSettled(from, settled.stream());

    } else if (frame instanceof CallFrame.Beacon beacon) {
      onBeacon(session, beacon);
    } else if (handlers.containsKey(frame.getClass())) {
      handlers.get(frame.getClass()).accept(from, frame);
    }
  }

  private void dispatch(Session session, CallFrame.Request request) {
    RemoteReply reply = new RemoteReply(session, codec, request.id());
    if (!session.self().equals(cluster.self())) {
      reply.refused(RefusalReason.NOT_HERE, ""); // addressed to an earlier incarnation
      return;
    }
    CallFrame.Bytes slice = request.arguments();
    // A copy, or a waiting call would retain all frames that have arrived with it.
    byte[] bytes =
        Arrays.copyOfRange(slice.array(), slice.offset(), slice.offset() + slice.length());
    incoming.dispatch(
        new Arrival(
            session.peer(),
            request.id(),
            request.child(),
            request.type(),
            request.method(),
            guard -> codec.decode(bytes, 0, bytes.length, "argument", guard),
            bytes.length,
            request.deadline(),
            request.chain(),
            CallHeaders.decode(request.context()),
            CallHeaders.contractIn(request.context()),
            null,
            request.blocking()),
        reply);
  }

  private void onRefused(NodeId by, CallFrame.Refused refused) {
    boolean absent = refused.reason() == RefusalReason.NO_SUCH_CHILD;
    if (refused.reason().isTemporary() || (absent && startsFromHere(refused))) {
      if (refused.reason() == RefusalReason.ELSEWHERE) {
        streams
            .childOf(refused.id())
            .ifPresent(child -> cluster.recordLocation(child, refused.detail()));
      }
      streams.refused(by, refused.id(), refused.detail());
    } else {
      if (absent) {
        streams.childOf(refused.id()).ifPresent(cluster::forgetLocation);
      }
      streams.answered(
          refused.id(), call -> outcomes.refused(call, by, refused.reason(), refused.detail()));
    }
  }

  /**
   * Whether this node starts the child, as declared or on demand. The node responsible for the name may lack a bean that this node has.
   * A refusal from the mailbox is final: the child has been started, but it has ended or this call does not create it.
   */
  private boolean startsFromHere(CallFrame.Refused refused) {
    PendingCall call = streams.find(refused.id());
    return call != null
        && !IncomingCalls.FROM_MAILBOX.equals(refused.detail())
        && (cluster.mayBeUnstarted(call.child()) || startsOnDemand(call));
  }

  private boolean startsOnDemand(PendingCall call) {
    return call.headers().mayCreate()
        && cluster.startsOnDemand(
            call.child(),
            bean -> incoming
                .methodsOf(bean)
                .mayStart(call.plan().type(), call.plan().key(), call.headers()),
            call.headers().joined() != null);
  }

  private void onBeacon(Session session, CallFrame.Beacon beacon) {
    if (beacon.replyRequested()) {
      session.send(new CallFrame.Beacon(false));
    } else {
      outgoing.retry(session.peer()); // calls may be waiting for the peer's clock reading
    }
  }

  /** Ends all calls of this node. */
  @Override
  public void close() {
    outgoing.close();
  }

  /** Sends a reply to a caller on another node. */
  private record RemoteReply(Session session, Codec codec, CallId id) implements ReplyTo {

    @Override
    public void returned(@Nullable Object value) {
      send(frame(value));
    }

    private CallFrame frame(@Nullable Object value) {
      try {
        return new CallFrame.Returned(
            id, CallFrame.Bytes.of(codec.encodeForWire(new Object[] {value}, "result")));
      } catch (SerializationException failure) {
        return new CallFrame.Unsendable(
            id, String.valueOf(failure.getMessage()), failure.typeName(), failure.path());
      }
    }

    @Override
    public void threw(Throwable thrown) {
      send(new CallFrame.Threw(id, CallFrame.Bytes.of(codec.encodeThrown(thrown))));
    }

    @Override
    public void changesOthers() {
      send(new CallFrame.ChangesOthers(id));
    }

    @Override
    public void abandoned() {
      send(new CallFrame.Abandoned(id));
    }

    @Override
    public void refused(RefusalReason reason, String detail) {
      send(new CallFrame.Refused(id, reason, detail));
    }

    /** Drops a reply that cannot be sent, as if it were lost in transit. */
    private void send(CallFrame frame) {
      if (!session.send(frame)) {
        CallLog.LOG.debugf("answer to %s not sent", session.peer());
      }
    }
  }

  /** Notifies the other members that this node runs no more calls, and waits for their acknowledgments. Thread-safe. */
  private final class LeaveNotice {
    private final Set<NodeId> unacknowledged = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> acknowledged = new CompletableFuture<>();

    /** Sends the notice. The future completes when every other member has acknowledged it or is gone. */
    CompletableFuture<Void> begin() {
      List<Session> others = cluster.members().stream()
          .filter(member -> !member.equals(cluster.self()))
          .map(sessions::sessionTo)
          .filter(Objects::nonNull)
          .toList();
      others.forEach(other -> unacknowledged.add(other.peer()));
      others.forEach(other -> other.send(new CallFrame.Leaving()));
      completeIfAcknowledged();
      return acknowledged;
    }

    void stopAwaiting(Collection<NodeId> nodes) {
      if (unacknowledged.removeAll(nodes)) {
        completeIfAcknowledged();
      }
    }

    private void completeIfAcknowledged() {
      if (unacknowledged.isEmpty()) {
        acknowledged.complete(null);
      }
    }
  }
}
