package io.supervised.engine.child.activation;

import io.supervised.Deadline;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.commit.StageExpiredException;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.mailbox.Delivery;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Ends the wait for the stage of an atomic method at the deadline of its call, because the child takes no other call meanwhile. */
record StageDeadline(HostedChild child, ChildThreads threads, Method method, CallMode mode) {

  /** Under load, each call begins just before its deadline. If all of them expired, the child would make no progress. */
  private static final long MIN_MILLIS = 1_000;

  /**
   * Returns a stage with the same outcome that fails at the deadline. The bean's own stage is left alone, because others may wait for it.
   *
   * @param call the delivery that the method serves
   */
  <T> CompletionStage<T> limit(CompletionStage<T> stage, Delivery call) {
    // A bean without state has nothing from which it could restart.
    if (!mode.readOnly() && child.bean().state().isEmpty()) {
      return stage;
    }
    CompletableFuture<T> limited = new CompletableFuture<>();
    var _ = stage.whenComplete((value, thrown) -> Futures.complete(limited, value, thrown));
    if (!limited.isDone()) {
      call.timeLeft().or(this::declared).ifPresent(time -> expireAfter(time, limited));
    }
    return limited;
  }

  /** Nobody waits for a reminder or a reliable message, so only the deadline of its handler applies. */
  private Optional<Duration> declared() {
    return Declarations.of(child.bean().type(), method)
        .onMethodOrType(Deadline.class)
        .map(deadline -> Durations.parse(deadline.value()));
  }

  private void expireAfter(Duration time, CompletableFuture<?> limited) {
    long millis = Math.max(MIN_MILLIS, TimeUnit.MILLISECONDS.convert(time));
    Future<?> timer = threads.trySchedule(() -> expire(limited), millis);
    if (timer != null) { // otherwise the stop timeout ends the call
      var _ = limited.whenComplete((value, thrown) -> timer.cancel(false));
    }
  }

  private void expire(CompletableFuture<?> limited) {
    String name = child.plan().name();
    OutcomeUnknownException late = ChildLog.LOG.stageExpired(method.getName(), name);
    boolean expired =
        limited.completeExceptionally(mode.readOnly() ? late : new StageExpiredException(late));
    if (expired && !mode.readOnly()) {
      ChildLog.LOG.restartedAfterStage(method.getName(), name, child.node());
    } else if (expired && !mode.concurrent()) {
      ChildLog.LOG.blockedByStage(method.getName(), name, child.node());
    }
  }
}
