package io.supervised.engine.child;

import io.supervised.Cron.Missed;
import io.supervised.engine.bean.CronMethod;
import io.supervised.engine.bean.InstanceFactory.Instance;
import io.supervised.engine.executor.ChildThreads;
import io.supervised.engine.log.ChildLog;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;

/** Runs a method of an activation on its cron schedule, after the tick is replicated to all members. Thread-safe. */
final class CronTimer implements Delivery {

  /** The wall clock may be adjusted, or the machine suspended, during the wait for a tick. */
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  private static final Duration ONCE_MORE = Duration.ofMillis(100);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  private final CronMethod method;
  private final LiveChild child;
  private final TimedRun run;
  private final ChildThreads threads;
  private final Clock clock;
  private Instant done = Instant.MIN;
  private @Nullable ScheduledFuture<?> next;
  private boolean over;

  CronTimer(CronMethod method, LiveChild child, TimedRun run, ChildThreads threads, Clock clock) {
    this.method = method;
    this.child = child;
    this.run = run;
    this.threads = threads;
    this.clock = clock;
  }

  /** Starts waiting for ticks. A missed tick is due immediately if the method catches up on missed ticks. */
  synchronized void begin(Instant deployed) {
    Instant now = clock.instant();
    done = firstMissable(now, deployed);
    orTell(this::waitForNext);
  }

  private Instant firstMissable(Instant now, Instant deployed) {
    Instant last = method.lastTick(child.plan().ticks(), deployed).orElse(null);
    if (last == null) {
      var unused = child.note(method.tickKey(), now); // from here on ticks can be missed
      return now;
    }
    return method.missed() == Missed.RUN_ONCE || last.isAfter(now) ? last : now;
  }

  synchronized void end() {
    over = true;
    if (next != null) {
      next.cancel(false);
    }
  }

  /** The time until the next tick; zero or less until that has begun. */
  synchronized Optional<Duration> remaining() {
    return over
        ? Optional.empty()
        : method.times().next(done).map(tick -> Duration.between(clock.instant(), tick));
  }

  synchronized void clockChanged() {
    after(Duration.ZERO);
  }

  /**
   * The time up to which ticks have run. It is reset if a clock, here or on another node, was far ahead, so that ticks are not blocked for
   * long.
   */
  private synchronized Instant done() {
    Instant now = clock.instant();
    if (!TickTime.isCredible(done, now)) {
      TimerLog.LOG.clockWasAhead(method.name(), child.plan().name(), done, now);
      var unused = child.note(method.tickKey(), now);
      done = now;
    }
    return done;
  }

  private synchronized void waitForNext() {
    method.times().next(done()).ifPresent(time -> {
      Duration wait = Duration.between(clock.instant(), time);
      after(wait.compareTo(LONGEST_WAIT) < 0 ? wait : LONGEST_WAIT);
    });
  }

  private synchronized void after(Duration wait) {
    if (!over) {
      if (next != null) {
        next.cancel(false); // a step of the clock must not begin a second series of waits
      }
      try {
        next = threads.later(this::look, Math.max(0, wait.toMillis()));
      } catch (RejectedExecutionException ended) {
        ChildLog.LOG.trace("not scheduled: the node has stopped", ended);
      }
    }
  }

  private void look() {
    orTell(() -> {
      if (isDue()) {
        child.take(this);
      } else {
        waitForNext();
      }
    });
  }

  /** Logs a failure and retries later: the cron schedule is third-party code, and its failure must not stop the ticks. */
  private void orTell(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error failed) {
      run.failed(failed);
      after(AFTER_FAILURE);
    }
  }

  private synchronized boolean isDue() {
    Optional<Instant> tick = method.times().next(done());
    return !over && tick.isPresent() && !tick.get().isAfter(clock.instant());
  }

  @Override
  public void perform(Instance instance) {
    orTell(() -> performIfDue(instance));
  }

  private void performIfDue(Instance instance) {
    if (!isDue()) {
      waitForNext();
      return;
    }
    Instant now = clock.instant();
    if (!child.isNoted(method.tickKey(), now)) {
      after(ONCE_MORE); // it is about to stop
      return;
    }
    isDone(now);
    run.of(run.job(method.method()), instance);
    waitForNext();
  }

  private synchronized void isDone(Instant time) {
    done = time;
  }

  @Override
  public void refuse(Refusal reason) {
    after(ONCE_MORE);
  }
}
