package io.supervised.engine.segment.passivation;

import io.supervised.engine.child.ChildHost;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.segment.SegmentPassivation;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.hosting.PassivatedSegments;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Activates passivated children when a cron tick, a reminder or an outgoing message is due. Thread-safe. */
public final class DueWakeup implements PassivatedSegments.Schedule {

  /** The interval at which {@link #check} is to be called. */
  public static final Duration INTERVAL = Duration.ofMillis(100);

  private static final int MAX_IN_FLIGHT = 256;
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final OnDemandChildren children;
  private final PassivatedSegments segments;
  private final ChildHost host;
  private final Supplier<Instant> clock;
  private final BooleanSupplier heapIsLow;

  /** Children whose start has failed and was tried again in the current period. For the thread of the segments. */
  private final Set<String> retried = new HashSet<>();

  private long period = System.nanoTime();

  public DueWakeup(
      OnDemandChildren children,
      PassivatedSegments segments,
      ChildHost host,
      Supplier<Instant> clock,
      BooleanSupplier heapIsLow) {
    this.children = children;
    this.segments = segments;
    this.host = host;
    this.clock = clock;
    this.heapIsLow = heapIsLow;
  }

  /** Returns at once. */
  public void check() {
    int limit = heapIsLow.getAsBoolean() ? 1 : MAX_IN_FLIGHT;
    segments.activateDue(clock.get(), host.isStoreRefusing() ? 0 : limit);
  }

  @Override
  public Optional<Instant> dueTime(String child, ChildEntry entry) {
    return Stream.concat(entry.due().stream(), nextTick(child, entry).stream())
        .min(Comparator.naturalOrder());
  }

  /** The next cron tick for which the child would be activated. */
  public Optional<Instant> nextTick(String child, ChildEntry entry) {
    return entry.history().ticks().isEmpty()
        ? Optional.empty()
        : children
            .beansOf(child, entry)
            .flatMap(bean -> nextTicks(bean, entry))
            .min(Comparator.naturalOrder());
  }

  private Stream<Instant> nextTicks(SupervisedBean bean, ChildEntry entry) {
    return bean.crons().stream()
        .flatMap(cron -> cron.dueTime(entry.history().ticks(), host.startedAt()).stream());
  }

  @Override
  public CompletionStage<Boolean> activate(
      String child, ChildEntry entry, SegmentPassivation segment) {
    if (!isDue(child, entry)
        || (host.problems().startFailure(child).isPresent() && !mayRetry(child))) {
      return CompletableFuture.completedFuture(false);
    } else if (entry.isLegacyPassivation()) {
      children
          .beansOf(child, entry)
          .filter(bean -> nextTicks(bean, entry).findAny().isPresent())
          .findFirst()
          .ifPresent(bean -> children.begin(child, bean.type()::equals));
      return CompletableFuture.completedFuture(
          false); // the outcome is not known, so it is checked again
    }
    return segment.wake(child).thenApply(reply -> !ChildOperations.isUnsettled(reply));
  }

  /** Cron ticks follow the clock of the timers, even if a test has advanced that of the reminders. */
  private boolean isDue(String child, ChildEntry entry) {
    return entry.due().filter(time -> !time.isAfter(clock.get())).isPresent()
        || dueTime(child, entry)
            .filter(time -> !time.isAfter(host.timerClock().instant()))
            .isPresent();
  }

  private boolean mayRetry(String child) {
    if (System.nanoTime() - period > RETRY_NANOS) {
      period = System.nanoTime();
      retried.clear();
    }
    return retried.add(child);
  }
}
