package io.supervised.engine.call;

import io.supervised.NoSuchChildException;
import io.supervised.engine.base.stub.AsyncTypes;
import io.supervised.engine.base.stub.RecordedQuery;
import io.supervised.engine.call.BeanMethods.Target;
import io.supervised.engine.child.Callee;
import io.supervised.engine.child.CallerThread;
import io.supervised.engine.child.WatchLog;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.Route;
import io.supervised.engine.core.NodeId;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes calls to children, wherever they are. A child that is idle on this node is called in the caller's thread; any other call
 * goes through {@link OutgoingCalls}. Thread-safe.
 */
public final class CallRouter {

  private static final int DIRECT_RETRIES = 16;

  /** The name and value that end the context of a call which must not create its child.  */
  private static final List<String> EXISTING_ONLY = List.of("\0existing", "");

  private final ChildLocations cluster;
  private final LocalCallContext local;
  private final Duration deadline;
  private final CallOutcomes outcomes;
  private final OutgoingCalls outgoing;
  private final DeadlockDetector deadlocks;
  private final Watches watches;
  private final Executor callbacks;
  private final CallPlans plans;
  private final CallerCounts counts;
  private final @Nullable CallIdentity key;
  private final boolean existingOnly;
  private final long waitedNanos;

  CallRouter(
      ChildLocations cluster,
      LocalCallContext local,
      CallPlans plans,
      Duration deadline,
      CallOutcomes outcomes,
      OutgoingCalls outgoing,
      DeadlockDetector deadlocks,
      Watches watches,
      Executor callbacks) {
    this.cluster = cluster;
    this.local = local;
    this.plans = plans;
    this.deadline = deadline;
    this.outcomes = outcomes;
    this.outgoing = outgoing;
    this.deadlocks = deadlocks;
    this.watches = watches;
    this.callbacks = callbacks;
    this.counts = new CallerCounts();
    this.key = null;
    this.existingOnly = false;
    this.waitedNanos = 0;
  }

  private CallRouter(
      CallRouter base, @Nullable CallIdentity key, boolean existingOnly, long waitedNanos) {
    this.cluster = base.cluster;
    this.local = base.local;
    this.plans = base.plans;
    this.deadline = base.deadline;
    this.outcomes = base.outcomes;
    this.outgoing = base.outgoing;
    this.deadlocks = base.deadlocks;
    this.watches = base.watches;
    this.callbacks = base.callbacks;
    this.counts = base.counts;
    this.key = key;
    this.existingOnly = existingOnly;
    this.waitedNanos = waitedNanos;
  }

  /** Returns a router whose calls have an idempotency key, or never create their child. */
  CallRouter with(@Nullable CallIdentity identity, boolean existingOnly) {
    return new CallRouter(this, identity, existingOnly, waitedNanos);
  }

  /** Returns a router for a call that has already spent part of its deadline. */
  public CallRouter after(long nanos) {
    return new CallRouter(this, key, existingOnly, nanos);
  }

  /** The deadline that a method declares, for a caller without a router. */
  public static Optional<Duration> declaredDeadline(
      List<Class<?>> beans, Class<?> type, Method method) {
    return Optional.ofNullable(new CallPlans(beans).of(type, method).deadline());
  }

  /** The part of a call's context that the propagation has captured. */
  static List<String> propagated(List<String> context) {
    return CallIdentity.removeFrom(
        mayCreate(context) ? context : context.subList(0, context.size() - 2));
  }

  /** Whether a call with this context may create its child on demand. */
  static boolean mayCreate(List<String> context) {
    return context.size() < 2 || !context.get(context.size() - 2).equals(EXISTING_ONLY.get(0));
  }

  private @Nullable CallIdentity keyOf(CallPlan plan, @Nullable Object[] arguments) {
    if (key != null || plan.keyParameter() == KeyParameters.NONE) {
      return key;
    }
    Object given = arguments[plan.keyParameter()];
    if (given == null) {
      plans.warnOfNullKey(plan);
      return null;
    }
    return CallIdentity.Keyed.of(given.toString());
  }

  /** The route of a reliable message, with the context of this thread. */
  Route.ToChild routeTo(String child, Class<?> type) {
    return Route.ToChild.of(child, type, local.propagation().capture(child, false));
  }

  /** Returns a router that runs completion callbacks on another executor. */
  public CallRouter completingOn(Executor executor) {
    return new CallRouter(
        cluster, local, plans, deadline, outcomes, outgoing, deadlocks, watches, executor);
  }

  /**
   * Makes a call as the method is declared: blocking, asynchronous with a stage, or one-way.
   *
   * @param type the type through which the child is called
   * @param within the deadline; null for that of the method or the configuration
   * @throws Throwable whatever the method throws, or one of the exceptions of {@link io.supervised.Child#call}
   */
  public @Nullable Object invoke(
      String child,
      Class<?> type,
      Method method,
      @Nullable Object[] arguments,
      @Nullable Duration within)
      throws Throwable {
    CallPlan plan = plans.of(type, method);
    if (plan.oneWay()) {
      cast(child, type, method, arguments, within);
      return null;
    }
    return plan.returnsStage()
        ? AsyncTypes.asResultOf(method, () -> callAsync(child, type, method, arguments, within))
        : call(child, type, method, arguments, within);
  }

  /** Whether a child is waiting for the code on this thread, which therefore must not wait for that child. */
  public boolean isAwaitedBy(String child) {
    return local.chains().current().contains(child);
  }

  /** Whether the method returns a stage, so that the caller does not block. */
  boolean returnsStage(Class<?> type, Method method) {
    return plans.of(type, method).returnsStage();
  }

  /** Whether the method takes messages. */
  boolean receives(Class<?> type, Method method) {
    return plans.of(type, method).receives();
  }

  /** Makes a call and waits for its result. */
  public @Nullable Object call(
      String child,
      Class<?> type,
      Method method,
      @Nullable Object[] arguments,
      @Nullable Duration within)
      throws Throwable {
    BlockingGuard.check(method.getName());
    if (Thread.currentThread()
        .isInterrupted()) { // it cannot wait, so the outcome would depend on the child's location
      throw CallLog.LOG.interrupted(child);
    }
    CallTimer timer = CallTimer.begin();
    Throwable failure = null;
    try {
      return result(child, plans.of(type, method), arguments, within);
    } catch (Throwable thrown) {
      failure = thrown;
      if (thrown instanceof NoSuchChildException && plans.isUndiscovered(type)) {
        throw new NoSuchChildException(
            thrown.getMessage() + ". " + CallLog.LOG.undiscovered(type.getName()));
      }
      throw thrown;
    } finally {
      recordCompletion(timer, child, method, failure);
    }
  }

  private @Nullable Object result(
      String child, CallPlan plan, @Nullable Object[] arguments, @Nullable Duration within)
      throws Throwable {
    Outcome outcome = outcome(child, plan, arguments, within);
    try {
      return outcome.get();
    } catch (Throwable thrown) {
      local.chains().markPropagating(thrown);
      throw thrown;
    }
  }

  public CallerCounts counts() {
    return counts;
  }

  private void recordCompletion(
      CallTimer timer, String child, Method method, @Nullable Throwable failure) {
    counts.recordOutcome(child, failure);
    if (timer.isSlow()) {
      NodeId host = cluster.hostOf(child);
      timer.record(child, method, host == null ? "" : cluster.nameOf(host), failure);
    }
  }

  private Outcome outcome(
      String child, CallPlan plan, @Nullable Object[] arguments, @Nullable Duration within) {
    List<String> chain = local.chains().current();
    if (chain.contains(child)) {
      throw CallLog.LOG.cycle(child, String.join(" -> ", chain) + " -> " + child);
    }
    local.chains().awaitOutputGate();
    Callee callee = local.children().find(child);
    if (callee != null && !plan.returnsStage() && keyOf(plan, arguments) == null) {
      Outcome outcome = tryDirect(callee, child, plan, arguments, chain);
      if (outcome != null) {
        return outcome;
      }
    }
    // Also for a child that is not local now: it may be starting here, or moving here.
    CallerThread thread =
        !plan.returnsStage() && local.propagation().needsCallerThread() ? new CallerThread() : null;
    PendingCall call = prepare(child, plan, arguments, within, chain, thread);
    outgoing.add(call);
    DeadlockDetector.Wait wait = deadlocks.begin(call);
    try {
      return await(call);
    } finally {
      wait.end();
    }
  }

  /**
   * Returns null if the call must queue. Callers that run their own calls retry first: once they queue, each call waits for a thread to wake
   * up, and under load that queue never drains.
   */
  @SuppressWarnings("ThreadPriorityCheck") // yielding affects only throughput
  private @Nullable Outcome tryDirect(
      Callee callee,
      String child,
      CallPlan plan,
      @Nullable Object[] arguments,
      List<String> chain) {
    DirectCall direct = null;
    for (int retry = 0; ; retry++) {
      if (!outgoing.has(child)) {
        direct = direct == null ? direct(callee, child, plan, arguments, chain) : direct;
        if (callee.performNow(direct)) {
          return direct.outcome();
        }
      }
      if (retry == DIRECT_RETRIES || (retry == 0 && !local.propagation().needsCallerThread())) {
        return null;
      }
      Thread.yield();
    }
  }

  private DirectCall direct(
      Callee callee,
      String child,
      CallPlan plan,
      @Nullable Object[] arguments,
      List<String> chain) {
    Class<?> type = callee.bean().type();
    Target target = local.methods().find(type, plan.type(), plan.key());
    if (target == null) {
      throw CallLog.LOG.wrongType(child, type.getName());
    }
    List<String> context = local.propagation().capture(child, true);
    return new DirectCall(
        child,
        plan,
        target,
        CallArguments.of(local.codec(), plan, arguments),
        chain,
        () -> local.propagation().enter(type, target.method(), context),
        local.chains(),
        outcomes);
  }

  /**
   * Makes an asynchronous call. The callback executor completes the future, never the thread that delivers the reply.
   */
  public CompletableFuture<@Nullable Object> callAsync(
      String child,
      Class<?> type,
      Method method,
      @Nullable Object[] arguments,
      @Nullable Duration within) {
    return callAsync(child, type, method, arguments, within, result -> result);
  }

  /** Maps the result without a dependent stage, which could not withdraw the call and would wrap its exception. */
  CompletableFuture<@Nullable Object> callAsync(
      String child,
      Class<?> type,
      Method method,
      @Nullable Object[] arguments,
      @Nullable Duration within,
      UnaryOperator<@Nullable Object> mapping) {
    CallTimer timer = CallTimer.begin();
    PendingCall call;
    try {
      call = prepare(child, plans.of(type, method), arguments, within, List.of(), null);
      outgoing.add(call);
    } catch (RuntimeException refused) {
      recordCompletion(timer, child, method, refused);
      throw refused;
    }
    CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
    var unused = call.outcome()
        .whenComplete((outcome, never) ->
            callbacks.execute(() -> complete(result, () -> mapping.apply(outcome.get()))));
    var unusedAtEnd = result.whenComplete((value, failed) -> {
      recordCompletion(timer, child, method, failed);
      if (result.isCancelled()) {
        outgoing.withdraw(call);
      }
    });
    return result;
  }

  static void complete(CompletableFuture<@Nullable Object> result, Outcome outcome) {
    try {
      result.complete(outcome.get());
    } catch (Throwable failed) {
      result.completeExceptionally(failed);
    }
  }

  /** Makes a one-way call; a failure is logged. */
  public void cast(
      String child,
      Class<?> type,
      Method method,
      @Nullable Object[] arguments,
      @Nullable Duration within) {
    CallPlan plan = plans.of(type, method);
    PendingCall call = prepare(child, plan, arguments, within, List.of(), null);
    if (within == null && plan.deadline() == null) {
      call.limitDeliveryOnly();
    }
    outgoing.add(call);
    var unused = call.outcome().thenAccept(outcome -> callbacks.execute(() -> log(child, outcome)));
  }

  private static void log(String child, Outcome outcome) {
    try {
      outcome.get();
    } catch (Throwable failed) {
      CallLog.LOG.castFailed(child, failed);
    }
  }

  private PendingCall prepare(
      String child,
      CallPlan plan,
      @Nullable Object[] arguments,
      @Nullable Duration within,
      List<String> chain,
      @Nullable CallerThread thread) {
    CallIdentity identity = keyOf(plan, arguments);
    if (cluster.hasLostQuorum()) {
      throw CallLog.LOG.quorumLost(child);
    }
    local.chains().awaitOutputGate();
    List<String> context = withCreation(local.propagation().capture(child, false), !existingOnly);
    boolean isLocal = identity == null && local.children().find(child) != null;
    return new PendingCall(
        child,
        plan,
        isLocal
            ? CallArguments.of(local.codec(), plan, arguments)
            : CallArguments.encoded(local.codec(), arguments),
        local.clock().getAsLong() - waitedNanos,
        CallOptions.nanos(timeoutOf(plan, within)),
        chain,
        identity == null ? context : identity.addTo(context),
        thread);
  }

  private static List<String> withCreation(List<String> context, boolean mayCreate) {
    return mayCreate
        ? context
        : Stream.concat(context.stream(), EXISTING_ONLY.stream()).toList();
  }

  /** Captures a read-only call and the context of this thread, so that a watch can repeat the call. */
  WatchedMethod watch(String child, Class<?> type, RecordedQuery query, @Nullable Duration within) {
    Method method = query.call().method();
    CallPlan plan = plans.of(type, method).copying();
    if (query.ignoresResult() || plan.returnsStage() || !plans.isReadOnly(type, method)) {
      throw WatchLog.LOG.notWatchable(method.getName());
    } else if (!local.children().host().orElseThrow().rollout().allows(Watches.LEVEL)) {
      throw WatchLog.LOG.beforeUpgrade(child);
    }
    local.chains().awaitOutputGate();
    CallArguments arguments = CallArguments.encoded(local.codec(), query.call().args());
    List<String> context = local.propagation().capture(child, false);
    return new WatchedMethod(
        watches,
        child,
        version -> new PendingCall(
            child,
            plan,
            arguments,
            local.clock().getAsLong(),
            CallOptions.nanos(timeoutOf(plan, within)),
            List.of(),
            new CallIdentity.Watched(version)
                .addTo(withCreation(context, version.isEmpty() && !existingOnly)),
            null));
  }

  private Duration timeoutOf(CallPlan plan, @Nullable Duration within) {
    if (within != null) {
      return within;
    }
    Duration declared = plan.deadline();
    return declared == null ? deadline : declared;
  }

  private Outcome await(PendingCall call) {
    try {
      CallerThread thread = call.callerThread();
      if (thread != null) {
        thread.serve(call.deadline() - local.clock().getAsLong());
      }
      long remaining = call.deadline() - local.clock().getAsLong();
      return call.outcome().get(remaining, TimeUnit.NANOSECONDS);
    } catch (TimeoutException timeout) {
      outgoing.expire(call.child());
      call.complete(
          outcomes.timedOut(call, cluster.self())); // no effect: the call has already ended
      return call.outcome().join();
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw outgoing.withdraw(call) && !call.isRepeated()
          ? CallLog.LOG.interrupted(call.child())
          : CallLog.LOG.interruptedWaiting(call.child());
    }
  }
}
