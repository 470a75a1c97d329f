package io.supervised.engine.call;

import static java.util.Objects.requireNonNull;

import io.supervised.SerializationException;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.call.BeanMethods.Target;
import io.supervised.engine.child.Callee;
import io.supervised.engine.child.CallerThread;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.child.commit.CreatingMethods;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.engine.core.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Dispatches remote and local calls to the children of this node, or refuses them. Thread-safe. */
final class IncomingCalls {

  private static final long MIN_NANOS_TO_WAIT =
      TimeUnit.MILLISECONDS.toNanos(4 * EarlyCalls.MAX_HOLD_MILLIS);

  private final ChildLocations cluster;
  private final LocalCallContext local;
  private final EarlyCalls early;
  private final BrokenStreams broken = new BrokenStreams();
  private final Map<CallKey, ReplyGuard> unanswered = new ConcurrentHashMap<>();
  private volatile boolean closed;

  IncomingCalls(ChildLocations cluster, LocalCallContext local, Scheduler scheduler) {
    this.early = new EarlyCalls(scheduler);
    this.cluster = cluster;
    this.local = local;
  }

  /**
   * An incoming call.
   *
   * @param caller the incarnation of the calling node
   * @param arguments may throw {@link io.supervised.SerializationException}
   * @param deadline by the clock of this node
   * @param context the propagated context
   * @param callerThread null unless a local caller wants to run it
   */
  record Arrival(
      NodeId caller,
      CallId id,
      String child,
      long type,
      long method,
      Supplier<@Nullable Object[]> arguments,
      long deadline,
      List<String> chain,
      List<String> context,
      @Nullable CallerThread callerThread) {}

  /** Identifies a call among all incoming calls. */
  private record CallKey(NodeId node, CallId call) {}

  /**
   * The execution that a call waits for.
   *
   * @param run an execution of a child's code, as in {@link io.supervised.engine.child.CallChains#enter}
   * @param begun whether it is the execution of the call itself
   */
  record Blocker(Object run, boolean begun) {}

  /** Whether the child runs on this node, regardless of the routing information. */
  boolean runs(String child) {
    return local.children().find(child) != null;
  }

  /** Whether a call that this node has just refused temporarily waits for the start of its child here. */
  boolean isAboutToRun(String child) {
    return cluster.isKnownAbsent(child) || local.children().isAboutToStart(child);
  }

  void dispatch(Arrival call, ReplyTo replyTo) {
    ReplyGuard reply = new ReplyGuard(call, replyTo);
    unanswered.put(reply.caller(), reply);
    if (call.caller().equals(cluster.self())) { // its outbox is notified of the start
      tryDispatch(call, reply, false, false);
      return;
    }
    EarlyCalls.Held held = mayWait -> tryDispatch(call, reply, mayWait, true);
    if (!early.append(call.child(), held) && !tryDispatch(call, reply, true, false)) {
      early.hold(call.child(), held);
    }
  }

  void onStartOutcome(String child) {
    early.onStartOutcome(child);
  }

  /** Enqueues or refuses a call; false if it should wait for its child's start instead. */
  private boolean tryDispatch(Arrival call, ReplyGuard reply, boolean mayWait, boolean hasWaited) {
    if (closed || isBroken(call)) {
      reply.refused(RefusalReason.NOT_HERE, "");
      return true;
    }
    Callee child = local.children().find(call.child());
    if (child == null) {
      // the refusal must reach the caller in time, or the outcome would be unknown to it
      boolean hasTime = call.deadline() - local.clock().getAsLong() > MIN_NANOS_TO_WAIT;
      return refuse(call, reply, mayWait && hasTime, hasWaited);
    }
    enqueue(call, reply, child);
    return true;
  }

  private void enqueue(Arrival call, ReplyGuard reply, Callee child) {
    Class<?> type = child.bean().type();
    Target target = local.methods().find(type, call.type(), call.method());
    if (target == null
        && !local.methods().accepts(type, call.type(), call.method(), call.context())) {
      reply.refused(RefusalReason.WRONG_TYPE, type.getName());
      return;
    }
    CallIdentity identity = CallIdentity.from(call.context());
    boolean concurrent = identity == null && target != null && target.concurrent();
    IncomingCall.CallRequest request = new IncomingCall.CallRequest(
        call.child(),
        target == null ? null : target.method(),
        concurrent,
        identity,
        () -> target == null
            ? message(type, call)
            : new IncomingCall.Invocation(target.method(), call.arguments().get()),
        call.deadline(),
        call.chain(),
        method -> local.propagation().enter(type, method, CallRouter.propagated(call.context())),
        concurrent ? reply : call.child(),
        here -> cluster.callerOf(call.caller()),
        () -> mayCreate(type, call),
        () -> tryBegin(call, reply),
        call.callerThread());
    reply.concurrent = concurrent;
    child.enqueue(new IncomingCall(request, reply, local.chains(), local.clock()));
  }

  private IncomingCall.Invocation message(Class<?> bean, Arrival call) {
    StoredValues values = local.deliveries().values(bean);
    Object message = values.readMessage((byte[]) requireNonNull(call.arguments().get()[0]));
    return new IncomingCall.Invocation(values.receivers().find(message), new Object[] {message});
  }

  private boolean mayStart(Class<?> bean, Arrival call) {
    return local.methods().mayStart(bean, call.type(), call.method(), call.context());
  }

  /** As {@link BeanMethods#mayStart}, but exact for a message too, which only a thread of the child may decode. */
  private boolean mayCreate(Class<?> bean, Arrival call) {
    try {
      return mayStart(bean, call)
          && (call.method() != BeanMethods.MESSAGE
              || !CreatingMethods.existIn(bean)
              || CreatingMethods.mayCreate(bean, message(bean, call).method()));
    } catch (SerializationException | IllegalArgumentException unreadable) {
      return true; // the delivery fails with this cause, which tells more than a missing child
    }
  }

  private boolean refuse(Arrival call, ReplyGuard reply, boolean mayWait, boolean hasWaited) {
    String absent = call.child();
    Predicate<Class<?>> called =
        bean -> local.methods().accepts(bean, call.type(), call.method(), call.context());
    Optional<String> elsewhere = cluster.remoteLocation(absent);
    Optional<String> givenUp = cluster.givenUpReason(absent);
    Optional<Class<?>> otherType = cluster.passivatedType(absent).filter(called.negate());
    if (elsewhere.isPresent()) {
      reply.refused(RefusalReason.ELSEWHERE, elsewhere.get());
    } else if (local.children().lacksReplica(absent)) {
      reply.refused(RefusalReason.NO_REPLICA, "");
    } else if (givenUp.isPresent()) {
      reply.refused(RefusalReason.GIVEN_UP, givenUp.get());
    } else if (otherType.isPresent()) {
      reply.refused(RefusalReason.WRONG_TYPE, otherType.get().getName());
    } else {
      // Read first, so that the caller sees a failure of the start that it causes as a new one.
      String failure = cluster.startFailure(absent).map(StartFailure::text).orElse("");
      boolean known = cluster.isKnownAbsent(absent);
      if (known && !cluster.startsOnDemand(absent, bean -> mayStart(bean, call))) {
        reply.refused(RefusalReason.NO_SUCH_CHILD, failure);
      } else if (local.children().awaitsStore(absent)) {
        reply.refused(RefusalReason.NO_STORE, failure);
      } else if (mayWait
          && failure.isEmpty()
          && (known || local.children().isAboutToStart(absent))) {
        return false;
      } else {
        reply.refused(RefusalReason.NOT_HERE, hasWaited ? "" : failure);
      }
    }
    return true;
  }

  /**
   * Returns the execution that a call to a child waits for; null if nothing is known to block it.
   *
   * @param id {@code CallId.NONE} if the call has not been sent, because the child is starting, stopping or refusing
   *     calls
   */
  @Nullable
  Blocker blockerOf(NodeId caller, CallId id, String child) {
    if (id.equals(CallId.NONE)) {
      return new Blocker(child, false);
    }
    ReplyGuard reply = unanswered.get(new CallKey(caller, id));
    if (reply == null) {
      return null;
    }
    if (reply.hasBegun()) {
      return new Blocker(reply.concurrent ? reply : child, true);
    }
    return reply.concurrent ? null : new Blocker(child, false);
  }

  /** Refuses a deadlocked call, unless it has started. */
  void onDeadlocked(NodeId caller, CallId id, String cycle) {
    ReplyGuard reply = unanswered.get(new CallKey(caller, id));
    if (reply != null) {
      reply.refuseUnlessBegun(RefusalReason.CYCLE, cycle);
    }
  }

  /** Forgets a broken stream, of which no more calls will arrive. */
  void onSettled(NodeId caller, long stream) {
    broken.settled(caller, stream);
  }

  /** Forgets the broken streams of ended incarnations. */
  void onNodesRemoved(Collection<NodeId> callers) {
    broken.forget(callers);
  }

  /**
   * Stops starting calls. Calls that have started but not ended, because their children were given up or reply
   * asynchronously, are reported as abandoned. To be called after the children of this node have stopped.
   */
  void close() {
    closed = true;
    unanswered.values().stream().filter(ReplyGuard::hasBegun).forEach(ReplyGuard::abandoned);
  }

  /** Whether a call may start. A started call either completes or is reported as abandoned. */
  private boolean tryBegin(Arrival call, ReplyGuard reply) {
    return reply.begin()
        && !closed
        && !isBroken(call); // in this order, because close() checks for started calls
  }

  private boolean isBroken(Arrival call) {
    return broken.contains(call.caller(), call.id().stream());
  }

  private enum Progress {
    WAITING,
    BEGUN,
    ANSWERED
  }

  /** Replies at most once, and marks the stream as broken before the caller receives the refusal. */
  private final class ReplyGuard implements ReplyTo {

    private final Arrival call;
    private final ReplyTo replyTo;
    private final AtomicReference<Progress> progress = new AtomicReference<>(Progress.WAITING);
    private volatile boolean concurrent;

    ReplyGuard(Arrival call, ReplyTo replyTo) {
      this.call = call;
      this.replyTo = replyTo;
    }

    private CallKey caller() {
      return new CallKey(call.caller(), call.id());
    }

    private boolean begin() {
      return progress.compareAndSet(Progress.WAITING, Progress.BEGUN);
    }

    private boolean hasBegun() {
      return progress.get() == Progress.BEGUN;
    }

    private boolean claimReply() {
      unanswered.remove(caller(), this);
      return progress.getAndSet(Progress.ANSWERED) != Progress.ANSWERED;
    }

    private void refuseUnlessBegun(RefusalReason reason, String detail) {
      if (progress.compareAndSet(Progress.WAITING, Progress.ANSWERED)) {
        unanswered.remove(caller(), this);
        replyTo.refused(reason, detail);
      }
    }

    @Override
    public void returned(@Nullable Object value) {
      if (claimReply()) {
        replyTo.returned(call.method() == BeanMethods.MESSAGE ? null : value);
      }
    }

    @Override
    public void threw(Throwable thrown) {
      if (CallIdentity.isIn(call.context()) && local.deliveries().isUnconfirmed(thrown)) {
        abandoned(); // the caller repeats it
      } else if (claimReply()) {
        replyTo.threw(thrown);
      }
    }

    @Override
    public void abandoned() {
      if (claimReply()) {
        replyTo.abandoned();
      }
    }

    @Override
    public void refused(RefusalReason reason, String detail) {
      if (claimReply()) {
        if (reason.isTemporary()) {
          broken.add(call.caller(), call.id().stream());
        }
        replyTo.refused(reason, detail);
      }
    }
  }

  /**
   * Tracks the streams in which this node has refused a call. The node also refuses the rest of such a stream, because
   * the refused call is resent, here or elsewhere, and must not be overtaken. The caller reports the end of the stream.
   * Thread-safe.
   */
  private static final class BrokenStreams {

    private final Map<NodeId, Set<Long>> broken = new ConcurrentHashMap<>();

    void add(NodeId caller, long stream) {
      broken.computeIfAbsent(caller, none -> ConcurrentHashMap.newKeySet()).add(stream);
    }

    boolean contains(NodeId caller, long stream) {
      Set<Long> streams = broken.get(caller);
      return streams != null && streams.contains(stream);
    }

    void settled(NodeId caller, long stream) {
      Set<Long> streams = broken.get(caller);
      if (streams != null) {
        streams.remove(stream);
      }
    }

    /** Removes the streams of callers whose incarnations have ended. */
    void forget(Collection<NodeId> removedNodes) {
      removedNodes.forEach(broken::remove);
    }
  }
}
