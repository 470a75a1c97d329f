package io.supervised.engine.call;

import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.base.stub.AsyncTypes;
import io.supervised.engine.base.stub.RecordedCall;
import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.call.monitor.BlockingGuard;
import io.supervised.engine.call.monitor.CallTimer;
import io.supervised.engine.call.monitor.CallerCounts;
import io.supervised.engine.call.monitor.StartupCode;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.commit.OutsideEffects;
import io.supervised.engine.child.commit.OutsideEffects.Attempt;
import io.supervised.engine.child.ledger.Route;
import io.supervised.engine.core.member.NodeId;
import io.supervised.spi.Coordination;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Makes the blocking, asynchronous and one-way calls of stubs and references through the {@link CallSender}, and counts
 * their outcomes. Thread-safe.
 */
public record CallRouter(
    CallSender sender,
    Executor callbacks,
    CallerCounts counts,
    CallHeaders headers,
    long waitedNanos) {

  CallRouter(CallSender sender, Executor callbacks) {
    this(sender, callbacks, new CallerCounts(), CallHeaders.NONE, 0);
  }

  /** Returns a router whose calls have an idempotency key, or never create their child. */
  public CallRouter with(CallHeaders others) {
    return new CallRouter(sender, callbacks, counts, others, waitedNanos);
  }

  /** Returns a router for a call that has already spent part of its deadline. */
  public CallRouter after(long nanos) {
    return new CallRouter(sender, callbacks, counts, headers, nanos);
  }

  /** The deadline that a method declares, for a caller without a router. */
  public static Optional<Duration> declaredDeadline(
      List<Class<?>> beans, Class<?> type, Method method) {
    return Optional.ofNullable(
        CallPlan.of(type, CallPlan.beanOf(beans, type), method).deadline());
  }

  CallPlan plan(Class<?> type, Method method) {
    return sender.plans().of(type, method);
  }

  OutgoingCall request(
      String child, CallPlan plan, @Nullable Object[] arguments, @Nullable Duration within) {
    return new OutgoingCall(child, plan, arguments, within, waitedNanos, headers);
  }

  /** The route of a reliable message, with the context of this thread. */
  Route.ToChild routeTo(String child, Class<?> type) {
    return Route.ToChild.of(child, type, sender.local().propagation().capture(child, false));
  }

  /** Returns a router that runs completion callbacks on another executor. */
  public CallRouter completingOn(Executor executor) {
    return new CallRouter(sender, executor);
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
    OutgoingCall request = request(child, plan(type, method), arguments, within);
    if (request.plan().oneWay()) {
      cast(request, type);
      return null;
    }
    return request.plan().returnsStage()
        ? AsyncTypes.asResultOf(method, () -> callAsync(request, type, method, result -> result))
        : call(request, type, method);
  }

  /** Whether a child is waiting for the code on this thread, which therefore must not wait for that child. */
  public boolean isAwaitedBy(String child) {
    return sender.local().chains().current().contains(child);
  }

  /** Makes a call and waits for its result. */
  public @Nullable Object call(
      String child,
      Class<?> type,
      Method method,
      @Nullable Object[] arguments,
      @Nullable Duration within)
      throws Throwable {
    return call(request(child, plan(type, method), arguments, within), type, method);
  }

  private @Nullable Object call(OutgoingCall request, Class<?> type, Method method)
      throws Throwable {
    String child = request.child();
    BlockingGuard.check(method.getName());
    if (Thread.currentThread().isInterrupted()) {
      // it cannot wait, so the outcome would depend on the child's location
      throw CallLog.LOG.interrupted(child);
    }
    CallTimer timer = CallTimer.begin();
    Attempt attempt = begin(request, type);
    Throwable failure = null;
    try {
      return sender.call(request);
    } catch (Throwable thrown) {
      failure = thrown;
      if (thrown instanceof NoSuchChildException && sender.plans().isUndiscovered(type)) {
        throw new NoSuchChildException(
            thrown.getMessage() + ". " + CallLog.LOG.undiscovered(type.getName()));
      } else if (mayBeTimeout(thrown)
          && (StartupCode.isSessionBean() || StartupCode.isServletListener())) {
        CallLog.LOG.startupCallUnanswered(child);
      }
      throw thrown;
    } finally {
      attempt.ended(failure);
      recordCompletion(timer, child, method, failure);
      if (failure == null || failure instanceof OutcomeUnknownException) {
        attempt.mayHaveRun(() -> sender.hasKey(request));
      }
    }
  }

  /** The subclasses have other reasons. A child that calls back a starting singleton waits for its lock. */
  private static boolean mayBeTimeout(Throwable thrown) {
    return thrown.getClass() == NotExecutedException.class
        || thrown.getClass() == OutcomeUnknownException.class
        || thrown.getClass().getName().equals("jakarta.ejb.ConcurrentAccessTimeoutException");
  }

  private Attempt begin(OutgoingCall request, Class<?> type) {
    boolean recorded = OutsideEffects.areRecorded();
    return LocalCallContext.isInternal(request.child()) || (recorded && sender.defersCommit())
        ? Attempt.IGNORED
        : OutsideEffects.beginCall(recorded && !isHarmless(request, type));
  }

  /** A read-only method reports it if it changes another child, unless it runs on a node of an earlier format level. */
  private boolean isHarmless(OutgoingCall request, Class<?> type) {
    return type.isAnnotationPresent(Coordination.class)
        || (request.plan().readOnly()
            && sender.local().cluster().formats().allows(CallFrame.ChangesOthers.LEVEL));
  }

  private void recordCompletion(
      CallTimer timer, String child, Method method, @Nullable Throwable failure) {
    counts.recordOutcome(child, failure);
    if (timer.isSlow()) {
      NodeId host = sender.local().cluster().hostOf(child);
      timer.record(
          child, method, host == null ? "" : sender.local().cluster().nameOf(host), failure);
    }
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
    return callAsync(
        request(child, plan(type, method), arguments, within), type, method, result -> result);
  }

  /** Maps the result without a dependent stage, which could not withdraw the call and would wrap its exception. */
  CompletableFuture<@Nullable Object> callAsync(
      OutgoingCall request, Class<?> type, Method method, UnaryOperator<@Nullable Object> mapping) {
    String child = request.child();
    Executor module = LocalCallContext.isInternal(child)
        ? Runnable::run
        : sender.local().propagation().currentModule();
    CallTimer timer = CallTimer.begin();
    Attempt attempt = begin(request, type);
    PendingCall call;
    try {
      call = sender.start(request, false);
      attempt.mayHaveRun(() -> sender.hasKey(request));
    } catch (RuntimeException refused) {
      attempt.ended(refused);
      recordCompletion(timer, child, method, refused);
      throw refused;
    }
    CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
    var _ = call.outcome()
        .whenComplete((outcome, never) ->
            callbacks.execute(() -> module.execute(() -> attempt.continueWith(() ->
                CallSender.complete(result, () -> mapping.apply(resultOf(outcome, attempt)))))));
    // Not whenComplete, whose stage would wrap each failure in an exception with a stack trace.
    var _ = result.handle((value, failed) -> {
      recordCompletion(timer, child, method, failed);
      if (result.isCancelled()) {
        sender.withdraw(call);
      }
      return value;
    });
    return result;
  }

  private static @Nullable Object resultOf(Outcome outcome, Attempt attempt) throws Throwable {
    try {
      return outcome.get();
    } catch (Throwable failed) {
      attempt.ended(failed);
      throw failed;
    }
  }

  /** Makes a one-way call; a failure is logged. */
  void cast(OutgoingCall request, Class<?> type) {
    String child = request.child();
    boolean unlimited = request.within() == null && request.plan().deadline() == null;
    PendingCall call = sender.start(request, unlimited);
    begin(request, type).mayHaveRun(() -> sender.hasKey(request));
    var _ = call.outcome().thenAccept(outcome -> callbacks.execute(() -> log(child, outcome)));
  }

  private static void log(String child, Outcome outcome) {
    try {
      outcome.get();
    } catch (Throwable failed) {
      CallLog.LOG.castFailed(child, Thrown.printable(failed));
    }
  }

  /**
   * Copies a call and the context of this thread, so that any thread can {@linkplain CallSender#send send} it later,
   * and repeatedly.
   */
  public OutgoingCall capture(
      String child, Class<?> type, RecordedCall call, @Nullable Duration within) {
    return sender.capture(request(child, plan(type, call.method()).copying(), call.args(), within));
  }
}
