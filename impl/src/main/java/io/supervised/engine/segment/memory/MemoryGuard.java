package io.supervised.engine.segment.memory;

import io.supervised.engine.child.executor.ActivationRoom;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.SharedSignal;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.memory.HeapGauge.Level;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node within its heap. It has children passivated early, and refuses new ones if the heap stays above its limit. The whole cluster refuses only if growing registry
 * entries fill that heap, because those are replicated from other nodes. One thread runs the {@link #checks}; the other methods are thread-safe and never
 * block.
 */
public final class MemoryGuard {

  /** How often the {@link #checks} are to be run. */
  public static final Duration INTERVAL = Duration.ofMillis(100);

  /** Entries count as growing once their increase exceeds one part in this many of the free heap. */
  private static final int GROWTH_DIVISOR = 32;

  private static final long NANOS_BETWEEN_NOTICES = TimeUnit.HOURS.toNanos(1);

  private static final int PAUSES_BETWEEN_SCANS = 10;

  /** Passivates children before their time. */
  public interface Relief {

    /**
     * Begins to release about this many bytes of the {@link ActivationRoom}, and returns whether any child is leaving.
     *
     * @param urgent whether to include the children that have just been used
     */
    boolean passivate(long bytes, boolean urgent);
  }

  /** Which nodes refuse new children for this one. */
  enum Scope {
    NONE,
    NODE,
    CLUSTER
  }

  private final String node;
  private final HeapGauge gauge;
  private final ActivationBudget budget;
  private final Relief relief;
  private final BooleanSupplier evicts;
  private final LongSupplier entryBytes;
  private final LongSupplier clock;
  private @Nullable Shortage shortage;
  private long nextNotice;
  private boolean hasNotedForeignData;
  private Scope scope = Scope.NONE;
  private volatile boolean hasSurplus;
  private volatile boolean exhausted;
  private volatile Optional<Problem> local = Optional.empty();
  private volatile Optional<String> announced = Optional.empty();

  /**
   * Creates a guard.
   *
   * @param limitPercent of the maximum heap
   * @param evicts whether the node has a store that works
   * @param entryBytes scans the size of the registry entries in this node's heap
   * @param clock monotonic, in nanoseconds
   */
  public MemoryGuard(
      String node,
      int limitPercent,
      ActivationRoom room,
      Relief relief,
      BooleanSupplier evicts,
      LongSupplier entryBytes,
      LongSupplier clock) {
    this.node = node;
    this.gauge = new HeapGauge(limitPercent, () -> new SoftReference<>(new Object()));
    this.budget = new ActivationBudget(limitPercent, room);
    this.relief = relief;
    this.evicts = evicts;
    this.entryBytes = entryBytes;
    this.clock = clock;
    this.nextNotice = clock.getAsLong();
  }

  /** Returns the task to run at each {@link #INTERVAL}, which may block. Empty, after a warning, if the heap of this JVM cannot be read. */
  public Optional<Runnable> checks(SharedSignal cluster) {
    return checks(HeapPools::ofThisJvm, cluster);
  }

  Optional<Runnable> checks(Supplier<HeapPools> jvm, SharedSignal cluster) {
    try {
      HeapPools pools = jvm.get();
      var _ = pools.read();
      return Optional.of(() -> check(pools.read(), cluster));
    } catch (RuntimeException | LinkageError unreadable) {
      OperationLog.LOG.heapUnreadable(node, String.valueOf(unreadable));
      return Optional.empty();
    }
  }

  private void check(HeapReading heap, SharedSignal cluster) {
    Level level = gauge.measure(heap, clock.getAsLong());
    boolean relieved = relieve(heap);
    try {
      report(scope(relieved && scope == Scope.NONE ? Level.NORMAL : level, heap), heap);
      if (scope == Scope.CLUSTER) {
        local.map(Problem::message).ifPresent(cluster::raise);
      }
      announced = cluster.poll();
    } catch (RuntimeException gridBusy) {
      OperationLog.LOG.trace("memory not checked", gridBusy);
    }
  }

  /** Returns whether many children are about to leave the heap, so that it is too early to refuse any. */
  private boolean relieve(HeapReading heap) {
    boolean urgent = budget.measure(heap, clock.getAsLong(), local.isPresent());
    // With a store, a passivation also frees the replicas on a member that is full.
    boolean refusing = local.isPresent() || (announced.isPresent() && evicts.getAsBoolean());
    long surplus = budget.surplus(refusing);
    hasSurplus = surplus > 0;
    exhausted = budget.isExhausted(refusing);
    boolean passivating = hasSurplus && relief.passivate(surplus, urgent || exhausted);
    budget.limitStarts(local.isPresent(), passivating);
    if (passivating && clock.getAsLong() - nextNotice >= 0) {
      nextNotice = clock.getAsLong() + NANOS_BETWEEN_NOTICES;
      OperationLog.LOG.passivatingEarly(
          node, (heap.heapMax() - heap.heapFree()) >> 20, heap.heapMax() >> 20);
    }
    if (budget.isBesideForeignData() && !hasNotedForeignData) {
      hasNotedForeignData = true;
      OperationLog.LOG.passivationFreesNothing(node, heap.oldUsed() >> 20, heap.heapMax() >> 20);
    }
    return passivating && exhausted && evicts.getAsBoolean();
  }

  /** Whether a check has work even if the heap does not change. */
  public boolean isActing() {
    return hasSurplus || refusal().isPresent();
  }

  /** Whether work that can wait should stay in its passivated child. */
  public boolean isExhausted() {
    return exhausted;
  }

  Scope scope(Level level, HeapReading heap) {
    if (level == Level.NORMAL) {
      shortage = null;
      return Scope.NONE;
    }
    if (shortage == null) {
      shortage = new Shortage();
    }
    if (shortage.isCausedByEntries(heap)) {
      return Scope.CLUSTER;
    }
    return level == Level.FULL && !budget.hasRoomBesideOthers(heap) ? Scope.NODE : Scope.NONE;
  }

  /** Follows the entries for as long as collections leave the heap above the limit. */
  private final class Shortage {

    private long collections = -1;
    private long free;
    private long entries;
    private long fewestEntries = Long.MAX_VALUE;
    private long nextScan = clock.getAsLong();

    /** True if the entries have grown and as many children again would not fit, which neither garbage nor a soft cache explains. */
    boolean isCausedByEntries(HeapReading heap) {
      if (heap.collections() != collections) { // between collections, garbage hides free space
        collections = heap.collections();
        free = heap.heapFree();
      }
      long begun = clock.getAsLong();
      if (begun - nextScan >= 0) {
        entries = entryBytes.getAsLong();
        fewestEntries = Math.min(fewestEntries, entries);
        long ended = clock.getAsLong();
        nextScan = ended + PAUSES_BETWEEN_SCANS * (ended - begun);
      }
      return entries * ActivationRoom.COPIES_OF_STATE > free
          && entries - fewestEntries > free / GROWTH_DIVISOR;
    }
  }

  private void report(Scope next, HeapReading heap) {
    if (next == scope) {
      return;
    }
    scope = next;
    if (next == Scope.NONE) {
      local = Optional.empty();
      OperationLog.LOG.recovered(node);
      return;
    }
    String message = OperationLog.LOG.low(
        node,
        (heap.heapMax() - heap.heapFree()) >> 20,
        heap.heapMax() >> 20,
        next == Scope.CLUSTER ? "the cluster" : "this node");
    Instant since = local.map(Problem::since).orElseGet(Instant::now);
    local = Optional.of(new Problem("memory-low", message, 1, since));
    OperationLog.LOG.warn(message);
  }

  /** Why new children are refused, if they are. */
  public Optional<String> refusal() {
    return local.map(Problem::message).or(() -> announced);
  }

  public Optional<Problem> problem() {
    return local;
  }
}
