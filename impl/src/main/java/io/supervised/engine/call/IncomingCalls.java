package io.supervised.engine.call;

import io.supervised.engine.call.admission.Decision;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.call.frame.RefusalReason;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.CallerThread;
import io.supervised.engine.child.mailbox.Reservation;
import io.supervised.engine.core.member.NodeId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Passes each remote or local call to the mailbox of its child, holds it for the start of that child, or refuses it.
 * Thread-safe. */
final class IncomingCalls {

  /** The detail of a refusal by a child that had accepted the call. */
  static final String FROM_MAILBOX = "mailbox";

  // The details of a refusal for overload.
  static final String LACKS_TIME = "time";
  static final String LACKS_MEMORY = "memory";

  private static final long MIN_NANOS_TO_WAIT =
      TimeUnit.MILLISECONDS.toNanos(4 * EarlyCalls.MAX_HOLD_MILLIS);

  final ChildLocations cluster;
  final LocalCallContext local;
  private final EarlyCalls early;
  private final EarlyCalls earlyLocal; // only those that the start limit holds
  final CallSweeper sweeper;

  /**
   * The streams in which this node has refused a call, until their callers report their end. The node refuses the rest
   * of such a stream too, because the refused call is resent, here or elsewhere, and must not be overtaken.
   */
  private final Map<NodeId, Set<Long>> brokenStreams = new ConcurrentHashMap<>();

  private final Map<CallKey, IncomingCall> unanswered = new ConcurrentHashMap<>();
  private final Map<Class<?>, BeanMethods> beans = new ConcurrentHashMap<>();
  private volatile boolean closed;

  IncomingCalls(LocalCallContext local) {
    this.sweeper = new CallSweeper(local.scheduler(), this::sweep);
    this.earlyLocal = new EarlyCalls(local.scheduler());
    this.early = new EarlyCalls(local.scheduler());
    this.cluster = local.cluster();
    this.local = local;
  }

  /**
   * An incoming call.
   *
   * @param caller the incarnation of the calling node
   * @param arguments decodes them with a guard for unknown fields; may throw
   *     {@link io.supervised.SerializationException}
   * @param size the bytes of its arguments; 0 for a local call
   * @param deadline by the clock of this node
   * @param callerThread null unless a local caller wants to run it
   * @param blocking as in {@link io.supervised.engine.call.frame.CallFrame.Request}
   */
  record Arrival(
      NodeId caller,
      CallId id,
      String child,
      long type,
      long method,
      Function<Consumer<List<String>>, @Nullable Object[]> arguments,
      int size,
      long deadline,
      List<String> chain,
      CallHeaders headers,
      @Nullable String contract,
      @Nullable CallerThread callerThread,
      boolean blocking) {}

  /** Identifies a call among all incoming calls. */
  record CallKey(NodeId node, CallId call) {}

  /**
   * The execution that a call waits for.
   *
   * @param run an execution of a child's code, as in {@link io.supervised.engine.child.mailbox.CallChains#enter}
   * @param begun whether it is the execution of the call itself
   * @param unit null unless a unit of work keeps the call from beginning
   */
  record Blocker(Object run, boolean begun, @Nullable Reservation unit) {}

  /** The detail with which a refusal by the admission is sent. */
  static String detailOf(Decision refusal) {
    return switch (refusal) {
      case LACKS_TIME -> LACKS_TIME;
      case LACKS_MEMORY -> LACKS_MEMORY;
      case EXPIRED -> FROM_MAILBOX;
      case ADMIT, WAIT -> throw new IllegalArgumentException(refusal + " is no refusal");
    };
  }

  BeanMethods methodsOf(Class<?> bean) {
    BeanMethods known = beans.get(bean); // takes no lock
    return known != null ? known : beans.computeIfAbsent(bean, BeanMethods::of);
  }

  /** Whether the child runs on this node, regardless of the routing information. */
  boolean runs(String child) {
    return local.children().find(child) != null;
  }

  /** Whether a call that this node has just refused temporarily waits for the start of its child here. */
  boolean isAboutToRun(String child) {
    return cluster.isKnownAbsent(child) || local.children().isAboutToStart(child);
  }

  void dispatch(Arrival arrival, ReplyTo replyTo) {
    IncomingCall call = new IncomingCall(this, arrival, replyTo);
    unanswered.put(call.key, call);
    EarlyCalls held = call.remote ? early : earlyLocal; // a local outbox is notified of the start
    if (held.append(arrival.child(), call)) {
      if (call.passesStartLimit() && needsStart(arrival.child())) {
        // The call must not overtake the held ones, so they pass the limit with it.
        local.admission().beginStart(arrival.child());
      }
    } else if (!tryDispatch(call, call.remote, false)) {
      held.hold(arrival.child(), call);
    }
  }

  /** Removes the calls from the mailboxes that can no longer finish in time, and returns whether others wait. */
  private boolean sweep() {
    long now = local.now();
    Set<String> thinned = new HashSet<>();
    boolean waiting = false;
    for (IncomingCall call : unanswered.values()) {
      if (call.isQueued()) {
        waiting = true;
        if (call.shedIfLate(now)) {
          thinned.add(call.arrival.child());
        }
      }
    }
    thinned.stream()
        .map(local.children()::find)
        .filter(Objects::nonNull)
        .forEach(Callee::removeAnswered);
    return waiting;
  }

  void onStartOutcome(String child) {
    local.admission().endStart(child);
    early.onStartOutcome(child);
    earlyLocal.onStartOutcome(child);
  }

  /** Enqueues or refuses a call; false if it should wait for its child's start instead. */
  boolean tryDispatch(IncomingCall call, boolean mayWait, boolean hasWaited) {
    Arrival arrival = call.arrival;
    if (!mayBegin(arrival)) {
      call.refused(RefusalReason.NOT_HERE, "");
      return true;
    }
    Callee child = local.children().find(arrival.child());
    if (child == null) {
      if (!call.passesStartLimit() && needsStart(arrival.child()) && !call.askToStart()) {
        return call.isAnswered();
      }
      // the refusal must reach the caller in time, or the outcome would be unknown to it
      boolean hasTime = arrival.deadline() - local.now() > MIN_NANOS_TO_WAIT;
      return refuse(call, mayWait && hasTime, hasWaited);
    }
    call.enqueueAt(child);
    return true;
  }

  private boolean needsStart(String child) {
    return cluster.isKnownAbsent(child) && !local.children().awaitsStore(child);
  }

  private boolean startOnDemand(Arrival arrival) {
    String child = arrival.child();
    local.admission().beginStart(child);
    boolean starting = cluster.startsOnDemand(
        child, bean -> mayStart(bean, arrival), arrival.headers().joined() != null);
    if (!starting || local.children().awaitsStore(child)) {
      local.admission().cancelStart(child);
    }
    return starting;
  }

  boolean mayStart(Class<?> bean, Arrival arrival) {
    return methodsOf(bean).mayStart(arrival.type(), arrival.method(), arrival.headers());
  }

  private boolean refuse(IncomingCall call, boolean mayWait, boolean hasWaited) {
    Arrival arrival = call.arrival;
    String absent = arrival.child();
    Predicate<Class<?>> called =
        bean -> methodsOf(bean).accepts(arrival.type(), arrival.method(), arrival.headers());
    Optional<String> elsewhere = cluster.remoteLocation(absent);
    Optional<String> givenUp = cluster.givenUpReason(absent);
    Optional<Class<?>> otherType =
        cluster.passivatedType(absent).filter(called.negate()).filter(bean -> !call.isForeign());
    if (elsewhere.isPresent()) {
      call.refused(RefusalReason.ELSEWHERE, elsewhere.get());
    } else if (local.children().lacksReplica(absent)) {
      call.refused(RefusalReason.NO_REPLICA, "");
    } else if (givenUp.isPresent()) {
      call.refused(RefusalReason.GIVEN_UP, givenUp.get());
    } else if (otherType.isPresent()) {
      call.refused(RefusalReason.WRONG_TYPE, otherType.get().getName());
    } else {
      // Read first, so that the caller sees a failure of the start that it causes as a new one.
      String failure = cluster.startFailure(absent).map(StartFailure::text).orElse("");
      boolean known = cluster.isKnownAbsent(absent);
      if (known
          && !startOnDemand(arrival)
          && !cluster.mayBeUnstarted(absent)
          && cluster.confirmAbsence(absent)) {
        call.refused(RefusalReason.NO_SUCH_CHILD, failure);
      } else if (local.children().awaitsStore(absent)) {
        call.refused(RefusalReason.NO_STORE, failure);
      } else if (mayWait
          && failure.isEmpty()
          && (known || local.children().isAboutToStart(absent))) {
        return false;
      } else {
        call.refused(RefusalReason.NOT_HERE, hasWaited ? "" : failure);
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
    Reservation unit =
        local.children().host().flatMap(host -> host.reservationOf(child)).orElse(null);
    IncomingCall call = unanswered.get(new CallKey(caller, id));
    if (call == null) {
      // A call that has just been refused is unsent again.
      return id.equals(CallId.NONE) || isBroken(caller, id)
          ? new Blocker(child, false, unit)
          : null;
    }
    boolean begun = call.hasBegun();
    return new Blocker(call.execution(), begun, begun ? null : unit);
  }

  /**
   * Lets a waiting call run between two attempts of the unit that has the turn of its child. Returns false if the call
   * must keep its place, or would need to lend that turn itself.
   */
  boolean letOvertake(NodeId caller, CallId id, boolean ordered) {
    IncomingCall call = unanswered.get(new CallKey(caller, id));
    return call == null || call.letOvertake(ordered);
  }

  /** Refuses a deadlocked call, unless it has started. */
  void onDeadlocked(NodeId caller, CallId id, String cycle) {
    IncomingCall call = unanswered.get(new CallKey(caller, id));
    if (call != null) {
      call.refuseUnlessBegun(RefusalReason.CYCLE, cycle);
    }
  }

  /** Forgets a broken stream, of which no more calls will arrive. */
  void onSettled(NodeId caller, long stream) {
    Set<Long> broken = brokenStreams.get(caller);
    if (broken != null) {
      broken.remove(stream);
    }
  }

  /** Forgets the broken streams of ended incarnations. */
  void onNodesRemoved(Collection<NodeId> callers) {
    callers.forEach(brokenStreams::remove);
  }

  /**
   * Stops starting calls. Calls that have started but not ended, because their children were given up or reply
   * asynchronously, are reported as abandoned. To be called after the children of this node have stopped.
   */
  void close() {
    closed = true;
    unanswered.values().stream().filter(IncomingCall::hasBegun).forEach(IncomingCall::abandoned);
  }

  /** In a broken stream, the call would overtake a refused one. */
  boolean mayBegin(Arrival arrival) {
    // Invariant S6: the calls of a caller keep their order.
    return !closed && !isBroken(arrival.caller(), arrival.id());
  }

  private boolean isBroken(NodeId caller, CallId id) {
    Set<Long> broken = brokenStreams.get(caller);
    return broken != null && broken.contains(id.stream());
  }

  void breakStreamOf(Arrival refused) {
    brokenStreams
        .computeIfAbsent(refused.caller(), none -> ConcurrentHashMap.newKeySet())
        .add(refused.id().stream());
  }

  void forget(IncomingCall answered) {
    unanswered.remove(answered.key, answered);
  }
}
