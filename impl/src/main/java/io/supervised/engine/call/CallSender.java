package io.supervised.engine.call;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.thread.AccessGuard;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.call.BeanMethods.Target;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.CallerThread;
import io.supervised.engine.child.unit.UnitConflictException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes a call through the {@link OutgoingFilter}s to its child. A child that is idle on this node is called in the
 * caller's thread; any other call goes through {@link OutgoingCalls}. Thread-safe.
 */
public final class CallSender {

  private static final int DIRECT_RETRIES = 16;

  private final LocalCallContext local;
  private final CallPlans plans;
  private final IncomingCalls incoming;
  private final OutgoingCalls outgoing;
  private final DeadlockDetector deadlocks;
  private final List<OutgoingFilter> filters = new CopyOnWriteArrayList<>();

  CallSender(
      LocalCallContext local,
      CallPlans plans,
      IncomingCalls incoming,
      OutgoingCalls outgoing,
      DeadlockDetector deadlocks) {
    this.local = local;
    this.plans = plans;
    this.incoming = incoming;
    this.outgoing = outgoing;
    this.deadlocks = deadlocks;
  }

  /** To be called before the node joins. */
  public void addFilter(OutgoingFilter filter) {
    filters.add(filter);
  }

  public CallPlans plans() {
    return plans;
  }

  LocalCallContext local() {
    return local;
  }

  boolean defersCommit() {
    return filters.stream().anyMatch(OutgoingFilter::defersCommit);
  }

  void withdraw(PendingCall call) {
    outgoing.withdraw(call);
  }

  /** Makes a call and waits for its result. */
  @Nullable
  Object call(OutgoingCall call) throws Throwable {
    if (LocalCallContext.isInternal(call.child())) {
      return result(call);
    }
    AccessGuard.check(() -> "a call to child '" + call.child() + "'");
    return filterFrom(0, call);
  }

  private @Nullable Object filterFrom(int filter, OutgoingCall call) throws Throwable {
    return filter == filters.size()
        ? result(call)
        : filters.get(filter).call(call, passed -> filterFrom(filter + 1, passed));
  }

  /** Throws if a filter forbids the running task an effect other than a call for which it waits. */
  public void checkEffect(Supplier<String> description) {
    AccessGuard.check(description);
    filters.forEach(filter -> filter.checkEffect(description));
  }

  /** Throws if a filter forbids the running task a call that continues without it. */
  public void checkDetached(String child) {
    if (!LocalCallContext.isInternal(child)) {
      checkEffect(() -> "an asynchronous call, a one-way call or a watch of child '" + child + "'");
    }
  }

  private @Nullable Object result(OutgoingCall call) throws Throwable {
    Outcome outcome = outcome(call);
    try {
      return outcome.get();
    } catch (Throwable thrown) {
      JoinedCall joined = call.headers().joined();
      if (joined != null && thrown instanceof UnitConflictException) {
        deadlocks.onConflict(joined.id(), call.child());
      }
      local.chains().markPropagating(thrown);
      throw thrown;
    }
  }

  private Outcome outcome(OutgoingCall request) {
    String child = request.child();
    CallPlan plan = request.plan();
    JoinedCall joined = request.headers().joined();
    List<String> chain = local.chains().current();
    if (chain.contains(child)) {
      throw CallLog.LOG.cycle(child, String.join(" -> ", chain) + " -> " + child);
    }
    local.chains().awaitOutputGate();
    Callee callee = local.children().find(child);
    if (callee != null && joined == null && !plan.returnsStage() && plans.keyOf(request) == null) {
      Outcome outcome = tryDirect(callee, request, chain);
      if (outcome != null) {
        return outcome;
      }
    }
    // Also for a child that is not local now: it may be starting here, or moving here.
    CallerThread thread = !plan.returnsStage() && runsOwnCalls(callee) ? new CallerThread() : null;
    PendingCall call = prepare(request, chain, thread);
    outgoing.add(call);
    DeadlockDetector.Wait wait = deadlocks.begin(call, joined);
    try {
      return await(call);
    } finally {
      wait.end();
    }
  }

  /**
   * Returns null if the call must queue. Callers that run their own calls retry first: once they queue, each call waits
   * for a thread to wake up, and under load that queue never drains.
   */
  @SuppressWarnings("ThreadPriorityCheck") // yielding affects only throughput
  private @Nullable Outcome tryDirect(Callee callee, OutgoingCall call, List<String> chain) {
    DirectCall direct = null;
    for (int retry = 0; ; retry++) {
      if (!outgoing.has(call.child())) {
        direct = direct == null ? direct(callee, call, chain) : direct;
        if (direct == null) {
          return null;
        } else if (callee.performNow(direct)) {
          return direct.outcome();
        }
      }
      if (retry == DIRECT_RETRIES || (retry == 0 && !runsOwnCalls(callee))) {
        return null;
      }
      Thread.yield();
    }
  }

  private boolean runsOwnCalls(@Nullable Callee callee) {
    return local.propagation().needsCallerThread()
        && (callee == null || callee.acceptsThisThread());
  }

  /** Null if the method cannot be answered on this thread. */
  private @Nullable DirectCall direct(Callee callee, OutgoingCall call, List<String> chain) {
    Class<?> type = callee.bean().type();
    Target target =
        incoming.methodsOf(type).find(call.plan().type(), call.plan().key());
    if (target == null) {
      throw CallLog.LOG.wrongType(call.child(), type.getName());
    } else if (target.beginsUnit() && !chain.contains(call.child())) {
      return null;
    }
    return new DirectCall(call, type, target, chain, local);
  }

  /**
   * Runs the call of a child to itself as a part of its running method, which has the turn.
   *
   * @param instances returns the instance for a method, or null to refuse the call as a cycle
   */
  public @Nullable Object callInPlace(
      OutgoingCall request, Function<Method, @Nullable Instance> instances) throws Throwable {
    String child = request.child();
    List<String> chain = local.chains().current();
    Callee callee = local
        .children()
        .host()
        .flatMap(host -> host.activationOf(child))
        .map(LiveChild::calls)
        .orElse(null);
    DirectCall call =
        callee == null || !chain.contains(child) ? null : direct(callee, request.copying(), chain);
    Instance instance = call == null ? null : instances.apply(call.method().orElseThrow());
    if (call == null || instance == null) {
      throw CallLog.LOG.cycle(child, child + " -> " + child);
    }
    call.perform(instance);
    return requireNonNull(call.outcome()).get();
  }

  /** Whether a call has an idempotency key, in its reference or among its arguments. */
  public boolean hasKey(OutgoingCall request) {
    return plans.keyOf(request) != null;
  }

  private Outcome await(PendingCall call) {
    try {
      CallerThread thread = call.callerThread();
      if (thread != null) {
        thread.serve(call.deadline() - local.now());
      }
      long remaining = call.deadline() - local.now();
      return Waits.get(call.outcome(), remaining, TimeUnit.NANOSECONDS);
    } catch (TimeoutException timeout) {
      outgoing.expire(call.child(), local.now());
      // The call has left its outbox, but a concurrent sweep may have yet to complete it.
      PendingCall.Transmission sent = call.transmission();
      call.complete(local.outcomes().timedOut(call, sent == null ? null : sent.host()));
      return Waits.join(call.outcome());
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw outgoing.withdraw(call) && !call.isRepeated()
          ? CallLog.LOG.interrupted(call.child())
          : CallLog.LOG.interruptedWaiting(call.child());
    }
  }

  /** Sends a call for which its caller does not wait; if it is {@code unlimited}, only its delivery has a deadline. */
  PendingCall start(OutgoingCall request, boolean unlimited) {
    checkDetached(request.child());
    PendingCall call = prepare(request, List.of(), null);
    call.asynchronous = true;
    if (unlimited) {
      call.limitDeliveryOnly();
    }
    outgoing.add(call);
    return call;
  }

  private PendingCall prepare(
      OutgoingCall call, List<String> chain, @Nullable CallerThread thread) {
    CallIdentity identity = plans.keyOf(call);
    if (local.cluster().hasLostQuorum()) {
      throw CallLog.LOG.quorumLost(call.child());
    }
    OutgoingCall resolved = resolve(call, withContext(call, identity));
    boolean isLocal = identity == null && local.children().find(call.child()) != null;
    return new PendingCall(resolved, local, isLocal, chain, thread);
  }

  private OutgoingCall resolve(OutgoingCall call, CallHeaders headers) {
    Duration timeout = plans.timeoutOf(call.plan(), call.within());
    return new OutgoingCall(
        call.child(), call.plan(), call.arguments(), timeout, call.waitedNanos(), headers);
  }

  private CallHeaders withContext(OutgoingCall call, @Nullable CallIdentity identity) {
    local.chains().awaitOutputGate();
    List<String> context = local.propagation().capture(call.child(), false);
    return call.headers().withContext(identity, context);
  }

  /** Gives a call its deadline, copies of its arguments, and the context of this thread. */
  OutgoingCall capture(OutgoingCall call) {
    checkDetached(call.child());
    CallPlan plan = call.plan();
    CallHeaders headers = withContext(call, null);
    @Nullable Object[] copies = plan.localArguments(local.codec(), call.arguments());
    return new OutgoingCall(
        call.child(), plan, copies, plans.timeoutOf(plan, call.within()), 0, headers);
  }

  /** Sends a call of the node itself, which takes nothing from this thread. The executor decodes the result. */
  public CompletableFuture<@Nullable Object> send(OutgoingCall call, Executor completing) {
    return send(call, completing, Long.MAX_VALUE);
  }

  /** The same for a call that fails as not executed if no host has it after these nanoseconds. */
  public CompletableFuture<@Nullable Object> send(
      OutgoingCall call, Executor completing, long unsentNanos) {
    PendingCall pending = new PendingCall(
        resolve(call, call.headers()), local, call.plan().byReference(), List.of(), null);
    pending.maxUnsentNanos = unsentNanos;
    outgoing.add(pending);
    CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
    var _ = pending.outcome().thenAcceptAsync(outcome -> complete(result, outcome), completing);
    return result;
  }

  static void complete(CompletableFuture<@Nullable Object> result, Outcome outcome) {
    try {
      result.complete(outcome.get());
    } catch (Throwable failed) {
      result.completeExceptionally(failed);
    }
  }
}
