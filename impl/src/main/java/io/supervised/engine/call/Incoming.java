package io.supervised.engine.call;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.call.BeanMethods.Target;
import io.supervised.engine.child.Callee;
import io.supervised.engine.child.CallerThread;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.ledger.CallIdentity;
import io.supervised.engine.ledger.StoredValues;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Dispatches remote and local calls to the children of this node, or refuses them. Thread-safe. */
final class Incoming {

  private final ChildLocations cluster;
  private final LocalCallContext local;
  private final BrokenStreams broken = new BrokenStreams();
  private final Map<Caller, Answer> unanswered = new ConcurrentHashMap<>();
  private volatile boolean closed;

  Incoming(ChildLocations cluster, LocalCallContext local) {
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
  private record Caller(NodeId node, CallId call) {}

  /**
   * The execution that a call waits for.
   *
   * @param run an execution of a child's code, as in {@link io.supervised.engine.child.CallChains#enter}
   * @param begun whether it is the execution of the call itself
   */
  record Hindrance(Object run, boolean begun) {}

  /** Whether the child runs on this node, regardless of the routing information. */
  boolean runs(String child) {
    return local.children().find(child) != null;
  }

  void take(Arrival call, ReplyTo back) {
    Answer reply = new Answer(call, back);
    unanswered.put(reply.caller(), reply);
    if (closed || isBroken(call)) {
      reply.refused(RefusalReason.NOT_HERE, "");
      return;
    }
    Callee child = local.children().find(call.child());
    if (child == null) {
      refuse(
          call.child(),
          bean -> local.methods().accepts(bean, call.type(), call.method(), call.context()),
          reply);
      return;
    }
    Class<?> type = child.bean().type();
    Target target = local.methods().find(type, call.type(), call.method());
    if (target == null
        && !local.methods().accepts(type, call.type(), call.method(), call.context())) {
      reply.refused(RefusalReason.WRONG_TYPE, type.getName());
      return;
    }
    CallIdentity identity = CallIdentity.from(call.context());
    boolean concurrent = identity == null && target != null && target.concurrent();
    IncomingCall.Order order = new IncomingCall.Order(
        call.child(),
        target == null ? null : target.method(),
        concurrent,
        identity,
        () -> target == null
            ? message(type, call)
            : new IncomingCall.Invocation(target.method(), call.arguments().get()),
        call.deadline(),
        call.chain(),
        method -> local.propagation().enter(type, method, CallIdentity.removeFrom(call.context())),
        concurrent ? reply : call.child(),
        here -> cluster.callerOf(call.caller()),
        () -> begins(call, reply),
        call.callerThread());
    reply.concurrent = concurrent;
    child.take(new IncomingCall(order, reply, local.chains(), local.clock()));
  }

  private IncomingCall.Invocation message(Class<?> bean, Arrival call) {
    StoredValues values = local.deliveries().values(bean);
    Object message = values.readMessage((byte[]) requireNonNull(call.arguments().get()[0]));
    return new IncomingCall.Invocation(values.receivers().find(message), new Object[] {message});
  }

  private void refuse(String absent, Predicate<Class<?>> called, Answer reply) {
    Optional<String> elsewhere = cluster.elsewhere(absent);
    Optional<String> givenUp = cluster.givenUp(absent);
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
      boolean never = cluster.lacks(absent) && !cluster.startsOnDemand(absent, called);
      RefusalReason waiting =
          local.children().awaitsStore(absent) ? RefusalReason.NO_STORE : RefusalReason.NOT_HERE;
      reply.refused(never ? RefusalReason.NO_SUCH_CHILD : waiting, failure);
    }
  }

  /**
   * Returns the execution that a call to a child waits for; null if nothing is known to block it.
   *
   * @param id {@code CallId.NONE} if the call has not been sent, because the child is starting, stopping or refusing
   *     calls
   */
  @Nullable
  Hindrance hindrance(NodeId caller, CallId id, String child) {
    if (id.equals(CallId.NONE)) {
      return new Hindrance(child, false);
    }
    Answer reply = unanswered.get(new Caller(caller, id));
    if (reply == null) {
      return null;
    }
    if (reply.hasBegun()) {
      return new Hindrance(reply.concurrent ? reply : child, true);
    }
    return reply.concurrent ? null : new Hindrance(child, false);
  }

  /** Refuses a deadlocked call, unless it has started. */
  void deadlocked(NodeId caller, CallId id, String cycle) {
    Answer reply = unanswered.get(new Caller(caller, id));
    if (reply != null) {
      reply.refuseUnlessBegun(RefusalReason.CYCLE, cycle);
    }
  }

  /** Forgets a broken stream, of which no more calls will arrive. */
  void settled(NodeId caller, long stream) {
    broken.settled(caller, stream);
  }

  /** Forgets the broken streams of ended incarnations. */
  void gone(Collection<NodeId> callers) {
    broken.forget(callers);
  }

  /**
   * Stops starting calls. Calls that have started but not ended, because their children were given up or reply
   * asynchronously, are reported as abandoned. To be called after the children of this node have stopped.
   */
  void close() {
    closed = true;
    unanswered.values().stream().filter(Answer::hasBegun).forEach(Answer::abandoned);
  }

  /** Whether a call may start. A started call either completes or is reported as abandoned. */
  private boolean begins(Arrival call, Answer reply) {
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
  private final class Answer implements ReplyTo {

    private final Arrival call;
    private final ReplyTo back;
    private final AtomicReference<Progress> progress = new AtomicReference<>(Progress.WAITING);
    private volatile boolean concurrent;

    Answer(Arrival call, ReplyTo back) {
      this.call = call;
      this.back = back;
    }

    private Caller caller() {
      return new Caller(call.caller(), call.id());
    }

    private boolean begin() {
      return progress.compareAndSet(Progress.WAITING, Progress.BEGUN);
    }

    private boolean hasBegun() {
      return progress.get() == Progress.BEGUN;
    }

    private boolean giving() {
      unanswered.remove(caller(), this);
      return progress.getAndSet(Progress.ANSWERED) != Progress.ANSWERED;
    }

    private void refuseUnlessBegun(RefusalReason reason, String detail) {
      if (progress.compareAndSet(Progress.WAITING, Progress.ANSWERED)) {
        unanswered.remove(caller(), this);
        back.refused(reason, detail);
      }
    }

    @Override
    public void returned(@Nullable Object value) {
      if (giving()) {
        back.returned(call.method() == BeanMethods.MESSAGE ? null : value);
      }
    }

    @Override
    public void threw(Throwable thrown) {
      if (CallIdentity.isIn(call.context()) && local.deliveries().isUnconfirmed(thrown)) {
        abandoned(); // the caller repeats it
      } else if (giving()) {
        back.threw(thrown);
      }
    }

    @Override
    public void abandoned() {
      if (giving()) {
        back.abandoned();
      }
    }

    @Override
    public void refused(RefusalReason reason, String detail) {
      if (giving()) {
        if (reason.isPassing()) {
          broken.add(call.caller(), call.id().stream());
        }
        back.refused(reason, detail);
      }
    }
  }
}
