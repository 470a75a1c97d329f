package io.supervised.engine.call;

import static java.util.Objects.requireNonNull;

import io.supervised.Caller;
import io.supervised.ClusterNode;
import io.supervised.SerializationException;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.call.BeanMethods.Target;
import io.supervised.engine.call.IncomingCalls.Arrival;
import io.supervised.engine.call.IncomingCalls.CallKey;
import io.supervised.engine.call.contract.MethodContract;
import io.supervised.engine.call.frame.RefusalReason;
import io.supervised.engine.call.load.ServiceTimes;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One call from the mailbox of its child to its reply. It replies at most once, and marks its stream as broken before
 * the caller receives a temporary refusal.
 */
final class IncomingCall implements Delivery, EarlyCalls.Held {

  /**
   * An expired call leaves its mailbox this much later, so that its refusal does not race with its caller's timeout.
   */
  private static final long EXPIRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private enum Progress {
    WAITING,
    BEGUN,
    ANSWERED
  }

  private final IncomingCalls node;
  private final LocalCallContext local;
  final Arrival arrival;
  private final ReplyTo replyTo;
  final CallKey key;
  final boolean remote;
  private final AtomicReference<Progress> progress = new AtomicReference<>(Progress.WAITING);

  // Set once, before the child has the call.
  private Class<?> bean = Object.class;
  private @Nullable SupervisedBean receiver;
  private boolean unknownMethod;
  private @Nullable Method method; // null for a reliable message, whose content selects it
  private @Nullable CallIdentity identity;
  private @Nullable JoinedCall joined;
  private boolean beginsUnit;
  private boolean reorderable;
  private boolean reads;
  private long queuedAt;
  private boolean first; // it may have created its entity, so it is not refused for load
  private volatile boolean concurrent;
  private volatile boolean queued;

  volatile boolean awaitsStart;
  private volatile boolean setAside;
  private long begunAt;

  private volatile boolean overtakes;

  IncomingCall(IncomingCalls node, Arrival arrival, ReplyTo replyTo) {
    this.node = node;
    this.local = node.local;
    this.arrival = arrival;
    this.replyTo = replyTo;
    this.remote = !arrival.caller().equals(node.cluster.self());
    this.key = new CallKey(arrival.caller(), arrival.id());
  }

  @Override
  public boolean release(boolean mayWait) {
    return node.tryDispatch(this, mayWait && remote, remote);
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
    BeanMethods methods = node.methodsOf(bean);
    Target target = methods.find(arrival.type(), arrival.method());
    if (target == null && !methods.accepts(arrival.type(), arrival.method(), arrival.headers())) {
      unknownMethod = true;
      if (isForeign()) {
        // The decision to move the child may block, and no later call must overtake it.
        child.enqueue(this);
      } else {
        refused(RefusalReason.WRONG_TYPE, bean.getName());
      }
      return;
    }
    method = target == null ? null : target.method();
    identity = arrival.headers().identity();
    beginsUnit = target != null && target.beginsUnit();
    concurrent = identity == null && joined == null && target != null && target.concurrent();
    if (LocalCallContext.isInternal(arrival.child())) {
      child.enqueue(this);
      return;
    }
    reorderable = target != null && isReorderable(target, child.bean());
    reads = target != null && target.mode().readOnly() && identity == null;
    first = child.markCalled();
    if (first || fitsBehind(child.waiting())) {
      queuedAt = local.now();
      child.enqueue(this);
      queued = true;
      node.sweeper.schedule();
    }
  }

  /** Only a child whose writes keep the turn until their commit gains from another order. */
  private boolean isReorderable(Target target, SupervisedBean called) {
    return arrival.blocking()
        && joined == null
        && (identity == null || identity instanceof CallIdentity.Keyed)
        && !(beginsUnit || target.mode().pipelined() || RecordMethods.declares(method))
        && called.state().filter(StateRules::replicatesEachCall).isPresent();
  }

  @Override
  public boolean passesWrites() {
    return reorderable && reads;
  }

  @Override
  public boolean yieldsToReads() {
    return reorderable && yieldsToUnits();
  }

  /** The calls that pass this one must not use up its deadline. */
  @Override
  public boolean yieldsToUnits() {
    return arrival.blocking() && local.now() - queuedAt < (arrival.deadline() - queuedAt) / 10;
  }

  @Override
  public boolean keepsItsPlace() {
    return !arrival.blocking();
  }

  /** Refuses the call unless the node has memory for it behind that many others. */
  boolean fitsBehind(int waiting) {
    boolean fits = !remote || node.load.admits(arrival.child(), waiting, arrival.size());
    if (!fits) {
      refused(RefusalReason.OVERLOADED, IncomingCalls.LACKS_MEMORY);
    }
    return fits;
  }

  /** Refuses a waiting call that can no longer finish in time, and returns whether it is one. */
  boolean shedIfLate(long now) {
    long deadline = arrival.deadline();
    if (now - deadline >= EXPIRY_DELAY_NANOS) {
      if (isMeasured()) {
        node.serviceTimes.expired(requireNonNull(method), queuedAt, deadline, now);
      }
      refuseUnlessBegun(RefusalReason.EXPIRED, IncomingCalls.FROM_MAILBOX);
    } else if (setAside && deadline - now < (deadline - queuedAt) / 10) {
      // Its sender learns that it has not run.
      refuseUnlessBegun(RefusalReason.OVERLOADED, IncomingCalls.LACKS_TIME);
    } else if (isMeasured()
        && !first
        && node.serviceTimes.isTooLate(requireNonNull(method), queuedAt, deadline, now)) {
      shed();
    }
    return isAnswered();
  }

  /** A message is useful even if it ends late, and a unit has invested in its later calls. */
  private boolean isMeasured() {
    return method != null
        && (joined == null || joined.opens())
        && !LocalCallContext.isInternal(arrival.child());
  }

  void shed() {
    node.load.lackingTime().add(arrival.child(), 1);
    refuseUnlessBegun(RefusalReason.OVERLOADED, IncomingCalls.LACKS_TIME);
  }

  @Override
  public boolean isAnswered() {
    return progress.get() == Progress.ANSWERED;
  }

  @Override
  public @Nullable Background background() {
    return arrival.method() == BeanMethods.MESSAGE ? Background.DELIVERY : null;
  }

  @Override
  public void markSetAside() {
    setAside = true;
  }

  /** The request bypasses the mailbox, whose calls may be waiting for its effect. */
  private void request(Callee child) {
    progress.set(Progress.BEGUN);
    CompletionStage<String> answer =
        child.request((String) requireNonNull(arrival.arguments().apply(fields -> {})[0]));
    if (answer == null) {
      refused(RefusalReason.NOT_HERE, "");
    } else {
      var unused = answer.whenComplete(this::completed);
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
    return Optional.ofNullable(method);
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
        && !RecordMethods.declares(method)
        && local.children().host().orElseThrow().hasUnknownValues(arrival.child())) {
      passOn(Gap.RETAINED_VALUES, "unknown fields in the state");
    }
    return rollout.read(
        arrival.child(), requireNonNull(receiver).name(), writer(), arrival.arguments());
  }

  private void checkContract(String contract) {
    Target target = requireNonNull(node.methodsOf(bean).find(arrival.type(), arrival.method()));
    target
        .gaps()
        .computeIfAbsent(contract, first -> MethodContract.gaps(bean, arrival.method(), contract))
        .forEach((gap, difference) -> {
          String what = bean.getName() + "." + target.method().getName() + "() " + difference;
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

  /** Only the first read of a watch is a use. */
  @Override
  public boolean countsAsUse() {
    return identity instanceof CallIdentity.Watched watched
        ? watched.version().isEmpty()
        : !RecordMethods.declares(method);
  }

  @Override
  public boolean isConcurrent() {
    return concurrent;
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
    begunAt = local.now();
    setAside = false;
    if (begunAt - arrival.deadline() >= 0) {
      refuse(Refusal.EXPIRED);
      return;
    } else if (shedIfLate(begunAt)) {
      return;
    }
    Method called = method;
    @Nullable Object[] arguments;
    try {
      if (unknownMethod) {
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
      if (method == null) {
        threw(unreadable); // unlike a refusal, this counts towards parking
      } else {
        refused(RefusalReason.UNREADABLE, String.valueOf(unreadable.getMessage()));
      }
      return;
    }
    // In this order, because a closing node abandons the calls that have begun.
    if (progress.compareAndSet(Progress.WAITING, Progress.BEGUN) && node.mayBegin(arrival)) {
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
      var unused = stage.whenComplete(this::completed);
    } else {
      completed(value, null);
    }
  }

  /** Identifies the execution in a {@link CallChains}. */
  Object execution() {
    return concurrent ? this : arrival.child();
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
    if (progress.compareAndSet(Progress.WAITING, Progress.ANSWERED)) {
      node.forget(this);
      replyTo.refused(reason, detail);
    }
  }

  boolean isQueued() {
    return queued && progress.get() == Progress.WAITING;
  }

  /** Returns whether the call can now run while a unit lends the turn of its child. */
  boolean letOvertake(boolean ordered) {
    if (concurrent || joined != null) {
      return true;
    }
    overtakes = !ordered && !beginsUnit;
    return overtakes;
  }

  boolean hasBegun() {
    return progress.get() == Progress.BEGUN;
  }

  private boolean claimReply() {
    Progress before = progress.getAndSet(Progress.ANSWERED);
    if (before == Progress.ANSWERED) {
      return false;
    }
    node.forget(this);
    if (before == Progress.BEGUN
        && isMeasured()
        && ServiceTimes.isSample(queuedAt, arrival.deadline(), begunAt)) {
      node.serviceTimes.record(
          requireNonNull(method), queuedAt, arrival.deadline(), begunAt, local.now());
    }
    return true;
  }
}
