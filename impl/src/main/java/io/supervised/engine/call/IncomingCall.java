package io.supervised.engine.call;

import static java.util.Objects.requireNonNull;

import io.supervised.Caller;
import io.supervised.ClusterNode;
import io.supervised.SerializationException;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.call.BeanMethods.Target;
import io.supervised.engine.call.IncomingCalls.Arrival;
import io.supervised.engine.call.IncomingCalls.CallKey;
import io.supervised.engine.call.admission.CallKind;
import io.supervised.engine.call.admission.Decision;
import io.supervised.engine.call.admission.Ticket;
import io.supervised.engine.call.contract.MethodContract;
import io.supervised.engine.call.frame.RefusalReason;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.RecordMethods;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.entity.CreatingMethods;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.ledger.Receivers;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.CallerThread;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import io.supervised.engine.child.state.Rollout;
import io.supervised.engine.child.state.Rollout.Gap;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.codec.OtherReleaseException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One call from the mailbox of its child to its reply. It replies at most once, and marks its stream as broken before
 * the caller receives a temporary refusal.
 */
final class IncomingCall implements Delivery, EarlyCalls.Held {

  /** Where the call is. It may skip states, and goes back only from {@code SET_ASIDE} to {@code QUEUED}. */
  private enum State {
    /** It is not yet in a mailbox, or has entered one without admission, so that no sweep sheds it. */
    ARRIVED,
    /** The start limit has made it wait. */
    AWAITING_START,
    QUEUED,
    /** It waits for a background slot, while other calls pass it. */
    SET_ASIDE,
    BEGUN,
    ANSWERED;

    boolean precedes(State other) {
      return compareTo(other) < 0;
    }
  }

  /** How the call is ordered among the others in its mailbox. */
  private enum Order {
    /** It yields to no call. */
    FIXED,
    /** It may yield to the calls of units of work. */
    IN_TURN,
    /** It may yield to reads too. */
    YIELDING_WRITE,
    /** It passes the writes that yield. */
    PASSING_READ,
    /** It needs no turn. */
    CONCURRENT
  }

  private final IncomingCalls node;
  private final LocalCallContext local;
  final Arrival arrival;
  private final ReplyTo replyTo;
  final CallKey key;
  final boolean remote;
  private final Ticket ticket;
  private final AtomicReference<State> state = new AtomicReference<>(State.ARRIVED);

  // Set once, before the child has the call.
  private Class<?> bean = Object.class;
  private @Nullable SupervisedBean receiver;
  private @Nullable Target target; // null for a reliable message or an unknown method
  private @Nullable CallIdentity identity;
  private @Nullable JoinedCall joined;
  private volatile Order order = Order.FIXED;

  /** Set by the deadlock detection, in any state. */
  private volatile boolean overtakes;

  IncomingCall(IncomingCalls node, Arrival arrival, ReplyTo replyTo) {
    this.node = node;
    this.local = node.local;
    this.arrival = arrival;
    this.replyTo = replyTo;
    this.remote = !arrival.caller().equals(node.cluster.self());
    this.key = new CallKey(arrival.caller(), arrival.id());
    String child = arrival.child();
    CallKind kind = LocalCallContext.kindOf(child, arrival.method(), arrival.headers(), false);
    this.ticket = remote
        ? local.admission().remoteTicket(child, kind, arrival.deadline(), arrival.size())
        : local.admission().localTicket(child, kind, arrival.deadline());
  }

  /** Enters a state unless the call has reached it or a later one, and returns the state before. */
  private State advanceTo(State next) {
    return state.getAndAccumulate(next, (from, to) -> from.precedes(to) ? to : from);
  }

  @Override
  public boolean release(boolean mayWait) {
    return node.tryDispatch(this, mayWait && remote, remote);
  }

  @Override
  public long nanosLeft() {
    return arrival.deadline() - node.local.now();
  }

  void enqueueAt(Callee child) {
    assert bean == Object.class : "a call is enqueued once";
    if (arrival.method() == BeanMethods.PART_REQUEST) {
      request(child);
      return;
    }
    joined = arrival.headers().joined();
    receiver = child.bean();
    bean = child.bean().type();
    target = node.methodsOf(bean).find(arrival.type(), arrival.method());
    if (isUnknownMethod()) {
      if (isForeign()) {
        // The decision to move the child may block, and no later call must overtake it.
        child.enqueue(this);
      } else {
        refused(RefusalReason.WRONG_TYPE, bean.getName());
      }
      return;
    }
    identity = arrival.headers().identity();
    order = orderIn(child.bean());
    if (LocalCallContext.isInternal(arrival.child())) {
      child.enqueue(this);
    } else if (obey(ticket.decideEntry(calledMethod(), child.markCalled(), child.waiting()))) {
      child.enqueue(this);
      advanceTo(State.QUEUED);
      node.sweeper.schedule();
    }
  }

  private boolean isUnknownMethod() {
    return target == null
        && !node.methodsOf(bean).accepts(arrival.type(), arrival.method(), arrival.headers());
  }

  private @Nullable Method calledMethod() {
    return target == null ? null : target.method();
  }

  private Order orderIn(SupervisedBean called) {
    if (target != null && target.concurrent() && identity == null && joined == null) {
      return Order.CONCURRENT;
    } else if (LocalCallContext.isInternal(arrival.child())) {
      return Order.FIXED;
    } else if (target == null || !isReorderable(target, called)) {
      return Order.IN_TURN;
    }
    return target.mode().readOnly() && identity == null ? Order.PASSING_READ : Order.YIELDING_WRITE;
  }

  /** Only a child whose writes keep the turn until their commit gains from another order. */
  private boolean isReorderable(Target target, SupervisedBean called) {
    return arrival.blocking()
        && joined == null
        && (identity == null || identity instanceof CallIdentity.Keyed)
        && !(target.beginsUnit()
            || target.mode().pipelined()
            || RecordMethods.declares(calledMethod()))
        && called.state().filter(StateRules::replicatesEachCall).isPresent();
  }

  @Override
  public boolean passesWrites() {
    return order == Order.PASSING_READ;
  }

  @Override
  public boolean yieldsToReads() {
    return order == Order.YIELDING_WRITE && yieldsToUnits();
  }

  @Override
  public boolean yieldsToUnits() {
    return arrival.blocking() && order != Order.FIXED && ticket.hasTimeToYield();
  }

  @Override
  public boolean keepsItsPlace() {
    return !arrival.blocking();
  }

  boolean passesStartLimit() {
    return ticket.passesStartLimit(!arrival.chain().isEmpty());
  }

  /** Returns whether the call may start its child. Otherwise it has been refused, or must ask again. */
  boolean askToStart() {
    return obey(ticket.decideStart(state.get() == State.AWAITING_START));
  }

  /** Refuses a waiting call that cannot finish in time, and returns whether it is answered. */
  boolean shedIfLate(long now) {
    obey(ticket.decideStay(state.get() == State.SET_ASIDE, now));
    return isAnswered();
  }

  /** Carries out a decision, and returns whether it admits the call. */
  private boolean obey(Decision decision) {
    if (decision == Decision.WAIT) {
      advanceTo(State.AWAITING_START);
    } else if (decision != Decision.ADMIT) {
      refuseUnlessBegun(
          decision == Decision.EXPIRED ? RefusalReason.EXPIRED : RefusalReason.OVERLOADED,
          IncomingCalls.detailOf(decision));
    }
    return decision == Decision.ADMIT;
  }

  @Override
  public void reportChangeOfOthers() {
    replyTo.changesOthers();
  }

  @Override
  public boolean isAnswered() {
    return state.get() == State.ANSWERED;
  }

  @Override
  public @Nullable Background background() {
    return arrival.method() == BeanMethods.MESSAGE ? Background.DELIVERY : null;
  }

  @Override
  public void markSetAside() {
    if (order != Order.FIXED) { // a fixed call has no admission, and is not shed
      advanceTo(State.SET_ASIDE);
    }
  }

  /** The request bypasses the mailbox, whose calls may be waiting for its effect. */
  private void request(Callee child) {
    advanceTo(State.BEGUN);
    CompletionStage<String> answer =
        child.request((String) requireNonNull(arrival.arguments().apply(fields -> {})[0]));
    if (answer == null) {
      refused(RefusalReason.NOT_HERE, "");
    } else {
      var _ = answer.whenComplete(this::completed);
    }
  }

  @Override
  public @Nullable JoinedCall joins() {
    return joined;
  }

  @Override
  public List<String> chain() {
    return arrival.chain();
  }

  @Override
  public long firstSent() {
    return arrival.headers().firstSent();
  }

  @Override
  public boolean mayOvertake() {
    return !replyTo.isOrdered();
  }

  @Override
  public boolean overtakesLender() {
    return overtakes;
  }

  /**
   * The node whose release has written the call; null for a message, which its sender may have stored under another
   * one.
   */
  private @Nullable UUID writer() {
    return arrival.method() == BeanMethods.MESSAGE ? null : arrival.caller().incarnation();
  }

  boolean isForeign() {
    return local.rolloutFor(arrival.child()).isForeign(writer());
  }

  @Override
  public Optional<Method> method() {
    return Optional.ofNullable(calledMethod());
  }

  /**
   * The deadline of a reliable message limits one attempt, and the next one finds the receipt of a handler that took
   * longer.
   */
  @Override
  public Optional<Duration> timeLeft() {
    return method().map(called -> Duration.ofNanos(arrival.deadline() - local.now()));
  }

  @Override
  public @Nullable CallIdentity identity() {
    return identity;
  }

  /** Exact for a message too, which only a thread of the child may decode. */
  @Override
  public boolean mayCreate() {
    try {
      // The message comes first, because a handler that only another release has may create the
      // child.
      return (arrival.method() != BeanMethods.MESSAGE
              || !CreatingMethods.existIn(bean)
              || CreatingMethods.mayCreate(
                  bean, receivers().find(local.deliveries().values(bean).readMessage(payload()))))
          && node.mayStart(bean, arrival);
    } catch (SerializationException | IllegalArgumentException unreadable) {
      // The delivery fails with this cause, which tells more than a missing child.
      return arrival.headers().mayCreate();
    }
  }

  private byte[] payload() {
    return (byte[]) requireNonNull(arrival.arguments().apply(fields -> {})[0]);
  }

  private Object message() {
    return local
        .deliveries()
        .readMessage(arrival.child(), requireNonNull(receiver), payload(), receivers());
  }

  /** A release that cannot see some values of the state would also omit them from its answer. */
  private @Nullable Object[] arguments() {
    if (arrival.contract() != null) {
      checkContract(arrival.contract());
    }
    Rollout rollout = local.rolloutFor(arrival.child());
    if (rollout.isForeign(writer())
        && !RecordMethods.declares(calledMethod())
        && local.children().host().orElseThrow().hasUnknownValues(arrival.child())) {
      passOn(Gap.RETAINED_VALUES, "unknown fields in the state");
    }
    return rollout.read(
        arrival.child(), requireNonNull(receiver).name(), writer(), arrival.arguments());
  }

  private void checkContract(String contract) {
    Target called = requireNonNull(target);
    called
        .gaps()
        .computeIfAbsent(contract, first -> MethodContract.gaps(bean, arrival.method(), contract))
        .forEach((gap, difference) -> {
          String what = bean.getName() + "." + called.method().getName() + "() " + difference;
          passOn(gap, what);
          if (gap == Gap.UNREADABLE) { // this node does not know the caller's release yet
            throw new OtherReleaseException(what, false);
          }
        });
  }

  private void passOn(Gap gap, String what) {
    String child = arrival.child();
    local.rolloutFor(child).passOn(child, requireNonNull(receiver).name(), writer(), gap, what);
  }

  private void refuseFor(OtherReleaseException other) {
    if (other.isMoving() && joined != null) {
      // The next activation could not continue an attempt that has already locked this one.
      refused(RefusalReason.CONFLICT, String.valueOf(other.getMessage()));
    } else if (other.isMoving()) {
      refuse(Refusal.NOT_HERE);
    } else if (writer() != null && !node.methodsOf(bean).types().contains(arrival.type())) {
      refused(RefusalReason.WRONG_TYPE, bean.getName()); // probably the child of another bean
    } else {
      refused(RefusalReason.OTHER_RELEASE, String.valueOf(other.getMessage()));
    }
  }

  private Receivers receivers() {
    return local.deliveries().values(bean).receivers();
  }

  @Override
  public boolean isForBean() {
    return !RecordMethods.declares(calledMethod());
  }

  /** Only the first read of a watch is a use. */
  @Override
  public boolean countsAsUse() {
    return identity instanceof CallIdentity.Watched watched
        ? watched.version().isEmpty()
        : !RecordMethods.declares(calledMethod());
  }

  @Override
  public boolean isConcurrent() {
    return order == Order.CONCURRENT;
  }

  @Override
  public @Nullable CallerThread callerThread() {
    return arrival.callerThread();
  }

  @Override
  public boolean canRunOnNextInstance() {
    return true;
  }

  @Override
  public boolean acceptsHeldReply() {
    return true;
  }

  @Override
  public void refuse(Refusal reason) {
    refused(RefusalReason.of(reason), IncomingCalls.FROM_MAILBOX);
  }

  @Override
  public void perform(Instance instance) {
    state.compareAndSet(State.SET_ASIDE, State.QUEUED);
    if (isAnswered() || !obey(ticket.decideRun())) {
      return;
    }
    Method called = calledMethod();
    @Nullable Object[] arguments;
    try {
      if (isUnknownMethod()) {
        passOn(Gap.UNREADABLE, bean.getName() + " lacks the method or its type");
        refused(RefusalReason.WRONG_TYPE, bean.getName());
        return;
      } else if (called == null) {
        Object message = message();
        arguments = new Object[] {message};
        called = receivers().find(message);
      } else {
        arguments = arguments();
      }
    } catch (OtherReleaseException other) {
      refuseFor(other);
      return;
    } catch (SerializationException | IllegalArgumentException unreadable) {
      if (target == null) {
        threw(unreadable); // unlike a refusal, this counts towards parking
      } else {
        refused(RefusalReason.UNREADABLE, String.valueOf(unreadable.getMessage()));
      }
      return;
    }
    // In this order, because a closing node abandons the calls that have begun.
    if (advanceTo(State.BEGUN).precedes(State.BEGUN) && node.mayBegin(arrival)) {
      run(instance, called, arguments);
    } else {
      refuse(Refusal.NOT_HERE);
    }
  }

  private void run(Instance instance, Method called, @Nullable Object[] arguments) {
    Object value;
    Function<ClusterNode, Caller> caller = here -> node.cluster.callerOf(arrival.caller());
    CallChains.Link before = local.chains().enter(chain(), arrival.child(), execution(), caller);
    try {
      value = invoke(instance, called, arguments);
    } catch (InvocationTargetException thrown) {
      threw(thrown.getTargetException());
      return;
    } catch (IllegalAccessException | RuntimeException | Error failed) {
      threw(failed);
      return;
    } finally {
      local.chains().leave(before);
    }
    if (value instanceof CompletionStage<?> stage) {
      var _ = stage.whenComplete(this::completed);
    } else {
      completed(value, null);
    }
  }

  /** Identifies the execution in a {@link CallChains}. */
  Object execution() {
    return isConcurrent() ? this : arrival.child();
  }

  private @Nullable Object invoke(Instance instance, Method called, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    if (RecordMethods.declares(called)) {
      return instance.invoke(called, arguments);
    }
    try (ContextPropagation.Scope context =
        local.propagation().enter(bean, called, arrival.headers().propagated())) {
      return context.run(() -> instance.invoke(called, arguments));
    }
  }

  private void completed(@Nullable Object value, @Nullable Throwable failed) {
    if (failed != null) {
      threw(Futures.unwrap(failed));
    } else if (claimReply()) {
      replyTo.returned(arrival.method() == BeanMethods.MESSAGE ? null : value);
    }
  }

  private void threw(Throwable thrown) {
    if (thrown instanceof UnitConflictException) {
      refused(
          joined == null ? RefusalReason.NOT_HERE : RefusalReason.CONFLICT,
          joined == null ? IncomingCalls.FROM_MAILBOX : String.valueOf(thrown.getMessage()));
    } else if (identity != null && local.deliveries().isUnconfirmed(thrown)) {
      abandoned(); // the caller repeats it
    } else if (claimReply()) {
      replyTo.threw(thrown);
    }
  }

  /** The sender of a message need not wait for its deadline, because the receipt makes a repetition safe. */
  @Override
  public void abandon(@Nullable Throwable overrun) {
    if (background() != null) {
      abandoned();
    }
  }

  void abandoned() {
    if (claimReply()) {
      replyTo.abandoned();
    }
  }

  void refused(RefusalReason reason, String detail) {
    if (claimReply()) {
      if (reason.isTemporary()) {
        node.breakStreamOf(arrival);
      }
      replyTo.refused(reason, detail);
    }
  }

  void refuseUnlessBegun(RefusalReason reason, String detail) {
    // Invariant S6: a call that has begun is not reported as refused.
    State before = state.getAndUpdate(from -> from == State.BEGUN ? from : State.ANSWERED);
    if (before.precedes(State.BEGUN)) {
      node.forget(this);
      ticket.end(false);
      replyTo.refused(reason, detail);
    }
  }

  boolean isQueued() {
    State current = state.get();
    return current == State.QUEUED || current == State.SET_ASIDE;
  }

  /** Returns whether the call can now run while a unit lends the turn of its child. */
  boolean letOvertake(boolean ordered) {
    if (isConcurrent() || joined != null) {
      return true;
    }
    overtakes = !ordered && (target == null || !target.beginsUnit());
    return overtakes;
  }

  boolean hasBegun() {
    return state.get() == State.BEGUN;
  }

  private boolean claimReply() {
    State before = state.getAndSet(State.ANSWERED);
    if (before == State.ANSWERED) {
      return false;
    }
    node.forget(this);
    ticket.end(before == State.BEGUN);
    return true;
  }
}
