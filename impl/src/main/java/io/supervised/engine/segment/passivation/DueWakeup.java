package io.supervised.engine.segment.passivation;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TimerPause;
import io.supervised.engine.child.timer.OwedRun;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.segment.entity.SegmentPassivation;
import io.supervised.engine.segment.hosting.HostedSegment;
import io.supervised.engine.segment.hosting.PassivationListener;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.engine.segment.hosting.SegmentThreads;
import io.supervised.engine.segment.passivation.DueTimes.Due;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Activates passivated children when a cron tick, an {@code @Every} method, a reminder or an outgoing message is due, and deletes expired entities. Thread-safe. */
public final class DueWakeup {

  /** The interval at which {@link #check} is to be called. */
  public static final Duration INTERVAL = Duration.ofMillis(500);

  /** The interval of the checks that this class adds while a child is due or about to be. */
  private static final long SOON_MILLIS = 100;

  /** Bounds how long the index of a released segment is retained. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

  private final OnDemandChildren children;
  private final Collection<HostedSegment> hosted;
  private final SegmentThreads threads;
  private final ChildHost host;
  private final Supplier<Instant> clock;
  private final WakeLimit limit;
  private final BooleanSupplier lacksMemory;
  private final Map<HostedSegment, PassivatedIndex> indexes = new ConcurrentHashMap<>();

  /** Children whose start has failed and was tried again in the current period. For the thread of the segments. */
  private final Set<String> retried = new HashSet<>();

  private long period = System.nanoTime();
  private boolean scanning;
  private int turn;

  /** Lets {@link #check} return without waking the thread of the segments, which alone sets it. */
  private volatile Instant nextCheck = Instant.MIN;

  private volatile Instant nextCleanup = Instant.MIN;
  private volatile boolean started;
  private final AtomicBoolean checksSoon = new AtomicBoolean();

  public DueWakeup(
      OnDemandChildren children,
      SegmentHost segments,
      ChildHost host,
      BooleanSupplier lacksMemory) {
    this.children = children;
    this.limit = children.unused().wakes;
    this.hosted = segments.held();
    this.threads = segments.threads();
    this.host = host;
    this.clock = host.deliveries().clock()::instant;
    this.lacksMemory = lacksMemory;
  }

  /** Creates the index of a segment that this node begins to hold. */
  public PassivationListener index(HostedSegment segment) {
    return indexes.computeIfAbsent(
        segment, held -> new PassivatedIndex(held, threads, this::dueTime, this::onChange));
  }

  /** Called once the node has joined. From then on, a change of an index leads to a check. */
  public void start() {
    started = true;
    checkSoon();
  }

  private void onChange() {
    nextCheck = Instant.MIN;
    checkSoon();
  }

  private void checkSoonIfImminent(Instant now) {
    if (nextCheck.isBefore(now.plus(INTERVAL))) {
      checkSoon();
    }
  }

  private void checkSoon() {
    if (started && checksSoon.compareAndSet(false, true)) {
      try {
        threads.after(SOON_MILLIS, () -> {
          checksSoon.set(false);
          check();
        });
      } catch (OutOfMemoryError notScheduled) {
        checksSoon.set(false);
        throw notScheduled;
      }
    }
  }

  private List<PassivatedIndex> open() {
    return indexes.values().stream()
        .filter(index -> index.segment().supervisor().isOpen())
        .toList();
  }

  /** The number of parked deliveries by child, for up to 100 children of each segment. Never blocks. */
  public Map<String, Integer> parked() {
    Map<String, Integer> parked = new HashMap<>();
    open().forEach(index -> parked.putAll(index.parked()));
    return parked;
  }

  /** Activates the children that are due, and refills the indexes. Returns at once. */
  public void check() {
    Instant now = clock.get();
    if (now.isBefore(nextCheck) && now.isBefore(nextCleanup)) {
      checkSoonIfImminent(now);
      return;
    }
    boolean mayWake = children.mayWake();
    boolean exhausted = lacksMemory.getAsBoolean();

    threads.execute(() -> {
      indexes.keySet().retainAll(new HashSet<>(hosted));
      List<PassivatedIndex> open = new ArrayList<>(open());
      Collections.rotate(open, turn++); // no segment starves the others
      limit.update();
      for (PassivatedIndex index : open) {
        while (mayWake && index.segment().mayWrite()) {
          Due due = index.poll(now, bean -> limit.hasPlace(bean, exhausted)).orElse(null);
          if (due == null) {
            break;
          }
          activateIfDue(index, due, now);
        }
      }
      scanNext(open.iterator());
      nextCheck = indexes.values().stream()
          .map(PassivatedIndex::nextCheck)
          .reduce(Instant.MAX, BinaryOperator.minBy(Comparator.naturalOrder()));
      nextCleanup = now.plus(MAX_PAUSE);
      checkSoonIfImminent(now);
    });
  }

  /** One segment at a time, which bounds the heap that scans take. */
  private void scanNext(Iterator<PassivatedIndex> open) {
    assert threads.isCurrent();
    Instant now = clock.get();
    while (!scanning && open.hasNext()) {
      PassivatedIndex index = open.next();
      if (index.needsScan(now) && index.segment().mayWrite()) {
        scanning = true;
        var _ = index.scan(now).whenComplete((read, failure) -> {
          scanning = false;
          if (failure == null && read) {
            scanNext(open);
          }
        });
      }
    }
  }

  private void activateIfDue(PassivatedIndex index, Due due, Instant now) {
    assert threads.isCurrent();
    SegmentSupervisor supervisor = index.segment().supervisor();
    String child = due.child();
    limit.begin(child, due.bean());
    var _ = supervisor
        .resolving(child, false, () -> {
          ChildEntry entry = supervisor.known(child);
          return entry != null
                  && dueTime(child, entry).filter(time -> !time.isAfter(now)).isPresent()
              ? activate(child, entry, new SegmentPassivation(supervisor))
              : CompletableFuture.completedFuture(true);
        })
        .whenComplete((done, failure) -> {
          limit.decided(child);
          if (failure != null || !done) {
            index.postpone(due);
          }
        });
  }

  /** The time at which a passivated child must be active. */
  private Optional<Instant> dueTime(String child, ChildEntry entry) {
    return Stream.concat(entry.due().stream(), nextTick(child, entry).stream())
        .filter(time -> entry.isPassivated())
        .min(Comparator.naturalOrder());
  }

  /** The next cron tick or run of an {@code @Every} method for which the child would be activated. */
  public Optional<Instant> nextTick(String child, ChildEntry entry) {
    return entry.history().ticks().isEmpty()
        ? Optional.empty()
        : children
            .beansOf(child, entry)
            .flatMap(bean -> Stream.concat(nextTicks(bean, entry), nextRuns(bean, entry)))
            .min(Comparator.naturalOrder());
  }

  private static Stream<Instant> nextRuns(SupervisedBean bean, ChildEntry entry) {
    return bean.timers().stream()
        .flatMap(
            timed -> OwedRun.nextOf(timed.method().getName(), entry.history().ticks()).stream());
  }

  private Stream<Instant> nextTicks(SupervisedBean bean, ChildEntry entry) {
    return bean.crons().stream()
        .filter(cron -> TimerPause.since(entry.history().ticks(), cron.name()).isEmpty())
        .flatMap(cron -> cron.dueTime(entry.history().ticks(), host.startedAt()).stream());
  }

  /** Completes with whether the child was activated or deleted. */
  private CompletionStage<Boolean> activate(
      String child, ChildEntry entry, SegmentPassivation segment) {
    if (segment.hasExpired(child)) {
      return host.problems()
                  .startFailure(child)
                  .filter(StartFailure::isTransient)
                  .isPresent()
              && !mayRetry(child)
          ? CompletableFuture.completedFuture(false)
          : segment.expire(child, entry).thenApply(reply -> !reply.isUnsettled());
    } else if (!isDue(child, entry)
        || (host.problems().startFailure(child).isPresent() && !mayRetry(child))) {
      return CompletableFuture.completedFuture(false);
    } else if (entry.isLegacyPassivation()) {
      children
          .beansOf(child, entry)
          .filter(bean -> nextTicks(bean, entry).findAny().isPresent())
          .findFirst()
          .ifPresent(bean -> children.begin(child, bean.type()::equals, false));
      // the outcome is not known, so it is checked again
      return CompletableFuture.completedFuture(false);
    }
    // Other work of such a child records its use itself.
    boolean isUse =
        children.beansOf(child, entry).allMatch(bean -> bean.timers().isEmpty());
    return segment.wake(child, isUse).thenApply(reply -> !reply.isUnsettled());
  }

  /** Cron ticks follow the clock of the timers, even if a test has advanced that of the reminders. */
  private boolean isDue(String child, ChildEntry entry) {
    return entry.due().filter(time -> !time.isAfter(clock.get())).isPresent()
        || dueTime(child, entry)
            .filter(time -> !time.isAfter(host.timerClock().instant()))
            .isPresent();
  }

  private boolean mayRetry(String child) {
    if (System.nanoTime() - period > Backoff.WAKE_UP.nanos()) {
      period = System.nanoTime();
      retried.clear();
    }
    return retried.add(child);
  }
}
