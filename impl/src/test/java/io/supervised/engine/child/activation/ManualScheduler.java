package io.supervised.engine.child.activation;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A clock that a test advances manually, and a scheduler driven by it. Due tasks run on the test thread. */
public final class ManualScheduler extends ScheduledThreadPoolExecutor implements InstantSource {

  private static final long FAR_FUTURE_DAYS = 10_000;

  private record Due(Instant time, RunnableScheduledFuture<?> task) {}

  private final List<Due> waiting = new ArrayList<>();
  private Instant now = Instant.parse("2030-01-01T00:00:00Z");

  public ManualScheduler() {
    super(1);
  }

  @Override
  public synchronized Instant instant() {
    return now;
  }

  @Override
  public synchronized ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    RunnableScheduledFuture<?> future =
        (RunnableScheduledFuture<?>) super.schedule(task, FAR_FUTURE_DAYS, TimeUnit.DAYS);
    waiting.add(new Due(now.plusNanos(unit.toNanos(delay)), future));
    return future;
  }

  /** Whether any task is scheduled. */
  public synchronized boolean hasPendingTasks() {
    return waiting.stream().anyMatch(due -> !due.task().isDone());
  }

  /** Shifts the clock without changing the remaining delays of scheduled tasks. */
  public synchronized void shiftWallClock(Duration by) {
    now = now.plus(by);
    waiting.replaceAll(due -> new Due(due.time().plus(by), due.task()));
  }

  public void advance(Duration time) {
    Instant end = instant().plus(time);
    Optional<Due> next = next(end);
    while (next.isPresent()) {
      next.get().task().run();
      next = next(end);
    }
  }

  private synchronized Optional<Due> next(Instant end) {
    Optional<Due> next = waiting.stream()
        .filter(due -> !due.time().isAfter(end))
        .min(Comparator.comparing(Due::time));
    next.ifPresent(waiting::remove);
    now = next.map(Due::time).orElse(end);
    return next;
  }
}
