package io.supervised.engine.child.timer;

import io.supervised.Cron.Missed;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;

/** Runs a method of an activation on its cron schedule, after the tick is replicated to all members. Thread-safe. */
final class CronTimer implements Delivery {

  /** The wall clock may be adjusted, or the machine suspended, during the wait for a tick. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  private final CronMethod method;
  private final HostedChild child;
  private final ScheduledWorkRunner runner;
  private final TimerClock clock;
  private Instant lastTick = Instant.MIN;
  private @Nullable ScheduledFuture<?> next;
  private boolean stopped;

  /** The tick for which it waits, until the run of that tick has ended. */
  private @Nullable Instant nextTick;

  CronTimer(CronMethod method, ScheduledWorkRunner runner) {
    this.method = method;
    this.child = runner.child();
    this.runner = runner;
    this.clock = runner.timers().clock;
  }

  /** Starts waiting for ticks. A missed tick is due immediately if the method catches up on missed ticks. */
  synchronized void begin(Instant deployed) {
    lastTick = firstMissable(clock.instant(), deployed);
    runOrRetry(this::waitForNext);
  }

  private Instant firstMissable(Instant now, Instant deployed) {
    Map<String, Instant> ticks = child.plan().ticks().get();
    Instant last = method.lastTick(ticks, deployed).orElse(null);
    if (last == null) {
      var _ = child.recordTick(method.tickKey(), now); // from here on ticks can be missed
      return now;
    }
    Instant waited = ticks.getOrDefault(method.waitingKey(), last);
    boolean isOwed = method.missed() == Missed.RUN_ONCE
        || (waited.isAfter(last) && CronMethod.isPlausibleTick(waited, now));
    return isOwed || last.isAfter(now) ? last : now;
  }

  /** Records that a tick has fallen due while the child was running, so that the next activation does not drop it as missed. */
  private void recordWaitingTick() {
    if (method.missed() == Missed.SKIP && isDue()) {
      var _ = child.recordTick(method.waitingKey(), clock.instant());
    }
  }

  /** Whether a tick fell due at least that long ago, and its run has not ended. */
  synchronized boolean isOverdueBy(Duration time) {
    Instant tick = nextTick;
    return tick != null && !tick.plus(time).isAfter(clock.instant());
  }

  synchronized void end() {
    runOrRetry(this::recordWaitingTick);
    stopped = true;
    if (next != null) {
      next.cancel(false);
    }
  }

  /** The time until the next tick; zero or less until that has begun. */
  synchronized Optional<Duration> remaining() {
    return stopped
        ? Optional.empty()
        : method.schedule().next(lastTick).map(tick -> Duration.between(clock.instant(), tick));
  }

  synchronized void clockChanged() {
    scheduleAfter(Duration.ZERO);
  }

  /**
   * The time up to which ticks have run. It is reset if a clock, here or on another node, was far ahead, so that ticks are not blocked for
   * long.
   */
  private synchronized Instant lastTick() {
    Instant now = clock.instant();
    if (!CronMethod.isPlausibleTick(lastTick, now)) {
      ChildLog.LOG.clockWasAhead(method.name(), child.plan().name(), lastTick, now);
      var _ = child.recordTick(method.tickKey(), now);
      lastTick = now;
    }
    // Resuming a paused method records a tick, which drops one that still waits for its turn.
    Instant recorded = child.plan().ticks().get().getOrDefault(method.name(), lastTick);
    if (recorded.isAfter(lastTick) && CronMethod.isPlausibleTick(recorded, now)) {
      lastTick = recorded;
    }
    return lastTick;
  }

  private synchronized void waitForNext() {
    nextTick = method.schedule().next(lastTick()).orElse(null);
    if (nextTick != null) {
      Duration wait = Duration.between(clock.instant(), nextTick);
      scheduleAfter(wait.compareTo(MAX_WAIT) < 0 ? wait : MAX_WAIT);
    }
  }

  private synchronized void scheduleAfter(Duration wait) {
    if (!stopped) {
      if (next != null) {
        next.cancel(false); // a step of the clock must not begin a second series of waits
      }
      next = runner.timers().threads.trySchedule(this::checkDue, Math.max(0, wait.toMillis()));
    }
  }

  private void checkDue() {
    runOrRetry(() -> {
      if (isDue() && child.isNodeLeaving()) {
        recordWaitingTick();
      } else if (isDue()) {
        if (!child.isTurnFree()) { // otherwise the write that precedes the run is the only one
          recordWaitingTick();
        }
        child.enqueue(this);
      } else {
        waitForNext();
      }
    });
  }

  /** Logs a failure and retries later: the cron schedule is third-party code, and its failure must not stop the ticks. */
  private void runOrRetry(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error failed) {
      runner.logFailure(failed);
      scheduleAfter(Duration.ofMillis(Backoff.PERSISTENT.millis()));
    }
  }

  private synchronized boolean isDue() {
    Optional<Instant> tick = method.schedule().next(lastTick());
    return !stopped && tick.isPresent() && !tick.get().isAfter(clock.instant());
  }

  @Override
  public Background background() {
    return Background.TIMER;
  }

  @Override
  public void markSetAside() {
    runOrRetry(this::recordWaitingTick);
  }

  @Override
  public void perform(Instance instance) {
    runOrRetry(() -> performIfDue(instance));
  }

  private void performIfDue(Instance instance) {
    if (!isDue()) {
      waitForNext();
      return;
    } else if (child.isNodeLeaving()) {
      recordWaitingTick();
      return;
    }
    Instant now = clock.instant();
    if (!recordTickAndWait(now)) {
      scheduleAfter(Duration.ofMillis(Backoff.FAILURE.millis())); // it is about to stop
      return;
    }
    setLastTick(now);
    runner.execute(runner.timer(method.method()), instance);
    waitForNext();
  }

  /** Records a tick and waits until it is replicated to all members; false if the tick must not run. */
  private boolean recordTickAndWait(Instant time) {
    try {
      return Waits.get(child.recordTick(method.tickKey(), time).toCompletableFuture());
    } catch (ExecutionException failed) {
      throw new IllegalStateException(failed);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private synchronized void setLastTick(Instant time) {
    lastTick = time;
  }

  @Override
  public void refuse(Refusal reason) {
    scheduleAfter(Duration.ofMillis(Backoff.FAILURE.millis()));
  }
}
