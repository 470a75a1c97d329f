package io.supervised.engine.segment.passivation;

import io.supervised.engine.child.StateOperations;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.engine.segment.memory.MemoryGuard;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Passivates or ends the children that have been idle for too long, exceed their bean's limit, or lack memory. Thread-safe. */
public final class UnusedChildren implements MemoryGuard.Relief {

  /** The period of {@link #check}. */
  public static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

  /** The search for idle children reads all, so this bounds its cost on a node at rest. */
  private static final int CHILDREN_PER_CHECK = 10_000;

  /** Each early passivation has writes that compete with those of the calls. */
  private static final int MAX_LEAVING = 32 * Runtime.getRuntime().availableProcessors();

  /** A child that was used this recently is likely to be called again at once. */
  private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** In an urgent case, children that differ by this much leave by size, because small ones free too little in time. */
  private static final int SIZE_CLASS_BYTES = 128 << 10;

  /** A search for candidates reads all children, so it is followed by a pause of this many times its duration. */
  private static final int PAUSES_BETWEEN_SEARCHES = 10;

  private final List<SupervisedBean> beans;
  private final ChildHost host;
  private final SegmentHost segments;
  private final Set<String> inFlight;
  private final Executor blockingExecutor;
  final WakeLimit wakes;

  /** The weights of the children that are being passivated early. */
  private final Map<String, Long> leaving = new ConcurrentHashMap<>();

  /** How many children the checks since the last search could have read. */
  private final AtomicInteger allowance = new AtomicInteger();

  // guarded by this
  private Deque<Unused> candidates = new ArrayDeque<>();
  private long nextSearch = System.nanoTime();

  /** A child that has been unused since the given time. */
  private record Unused(String child, long since, long sizeClass) {}

  UnusedChildren(
      List<SupervisedBean> beans,
      ChildHost host,
      SegmentHost segments,
      Set<String> inFlight,
      Executor blockingExecutor) {
    this.beans = beans;
    this.host = host;
    this.segments = segments;
    this.inFlight = inFlight;
    this.blockingExecutor = blockingExecutor;
    this.wakes = new WakeLimit(beans, host);
  }

  /** Whether a child of this node may be unused for too long. */
  public boolean mayEnd() {
    return beans.stream()
        .flatMap(bean -> bean.policy().onDemand().stream())
        .anyMatch(demand -> demand.idleTimeout().isPresent() || demand.isLimited());
  }

  /** The periodic form of {@link #endUnused}. It looks for idle children less often the more are active. */
  public void check() {
    if (allowance.addAndGet(CHILDREN_PER_CHECK) >= host.countActivations()) {
      allowance.set(0);
      endUnused();
    } else {
      endSurplus();
    }
  }

  /** Ends children that have been idle for too long or exceed their bean's limit. */
  public void endUnused() {
    host.idleChildren()
        .forEach(child -> endIf(child, each -> each.idleness().isIdleTimeoutReached(), () -> {}));
    endSurplus();
  }

  private void endSurplus() {
    for (SupervisedBean bean : beans) {
      bean.policy()
          .onDemand()
          .filter(OnDemand::isLimited)
          .ifPresent(demand -> endSurplus(host.running(bean), demand.maxActive()));
    }
  }

  private void endSurplus(List<LiveChild> active, int max) {
    if (active.size() > max) {
      leastRecentlyUsed(active.stream().filter(UnusedChildren::hasNoTask))
          .limit((long) active.size() - max)
          .forEach(unused -> host.find(unused.child())
              .ifPresent(child ->
                  endIf(child, same -> isStill(unused, same) && hasNoTask(same), () -> {})));
    }
  }

  private static boolean hasNoTask(LiveChild child) {
    return !child.timers().hasPendingWork();
  }

  /** Spares a child with a task or a work loop, which would end with its activation. */
  @Override
  public synchronized boolean passivate(long bytes, boolean urgent) {
    long begun = System.nanoTime();
    boolean few = candidates.size() < MAX_LEAVING;
    if (begun - nextSearch >= 0 ? (few || urgent) : (few && urgent)) {
      search(urgent);
      nextSearch = begun + (PAUSES_BETWEEN_SEARCHES + 1) * (System.nanoTime() - begun);
    }
    long missing = bytes - leaving.values().stream().mapToLong(Long::longValue).sum();
    long latest = host.timerClock().nanoTime() - (urgent ? 0 : RECENT_NANOS);
    while (missing > 0
        && leaving.size() < MAX_LEAVING
        && !host.isStoreRefusing()
        && !candidates.isEmpty()
        && candidates.element().since() - latest <= 0) {
      missing -= passivateEarly(candidates.remove());
    }
    return missing < bytes;
  }

  private void search(boolean urgent) {
    List<LiveChild> free = new ArrayList<>();
    long pinned = 0;
    for (LiveChild child :
        host.allRunning().filter(each -> each.bean().passivates()).toList()) {
      if (child.idleness().hasLocalWork()) {
        pinned += child.weight();
      } else if (!inFlight.contains(child.plan().name())) {
        free.add(child);
      }
    }
    host.room().setPinned(pinned);
    candidates = leastRecentlyUsed(free.stream())
        .sorted(Comparator.comparingLong(unused -> urgent ? -unused.sizeClass() : 0))
        .collect(Collectors.toCollection(ArrayDeque::new));
  }

  /** Returns the weight that will be released. */
  private long passivateEarly(Unused unused) {
    Predicate<LiveChild> mayLeave = child -> isStill(unused, child)
        && !child.idleness().hasLocalWork()
        && child.state().flatMap(StateOperations::snapshotFailure).isEmpty();
    LiveChild child = host.find(unused.child()).filter(mayLeave).orElse(null);
    long weight = child == null ? 0 : child.weight();
    if (child != null) {
      leaving.put(unused.child(), weight);
      endIf(child, mayLeave, () -> leaving.remove(unused.child()));
    }
    return weight;
  }

  boolean isPassivating() {
    return !leaving.isEmpty();
  }

  private Stream<Unused> leastRecentlyUsed(Stream<LiveChild> children) {
    long now = host.timerClock().nanoTime();
    return children
        .flatMap(child -> unusedSince(child).stream()
            .mapToObj(
                since -> new Unused(child.plan().name(), since, child.weight() / SIZE_CLASS_BYTES)))
        .sorted(Comparator.comparingLong(unused -> unused.since() - now));
  }

  /** A child that was woken for a delivery stays for it, or it would be woken again and again. */
  private OptionalLong unusedSince(LiveChild child) {
    return wakes.includes(child.plan().name())
        ? child.idleness().idleSince()
        : child.idleness().idleOrWaitingSince();
  }

  private boolean isStill(Unused unused, LiveChild child) {
    return unusedSince(child).equals(OptionalLong.of(unused.since()));
  }

  /** Asynchronous, because many children may end at once. */
  private void endIf(LiveChild child, Predicate<LiveChild> unused, Runnable done) {
    String name = child.plan().name();
    if (inFlight.add(name)) {
      // later calls wait, and go to the next activation
      var _ = child
          .holdForStop()
          .thenComposeAsync(saved -> end(child, unused, saved), blockingExecutor)
          .whenCompleteAsync(
              (ended, failure) -> {
                if (failure != null) {
                  OperationLog.LOG.debugf(failure, "child '%s' is unused, and ends later", name);
                }
                inFlight.remove(name);
                child.cancelStop();
                done.run();
              },
              blockingExecutor);
    } else {
      done.run();
    }
  }

  private CompletionStage<?> end(LiveChild child, Predicate<LiveChild> unused, boolean saved) {
    String name = child.plan().name();
    boolean passivate = child.bean().passivates();
    boolean losesNothing = saved || !passivate || child.life().hasNothingToRetain();
    if (!losesNothing || !unused.test(child)) { // a call may have begun before the hold
      return CompletableFuture.completedStage(null);
    }
    CompletionStage<Boolean> recorded = passivate && !child.life().hasNothingToRetain()
        ? child.timers().recordDueTimes()
        : CompletableFuture.completedStage(true);
    return recorded.thenCompose(known -> known
        ? segments.change(name, segment -> segment.stopUnused(name, child.token(), passivate))
        : CompletableFuture.completedStage(null));
  }
}
