package io.supervised.engine.memory;

import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.SharedSignal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses new children while any node is near its heap limit and cannot evict. The whole cluster refuses, because a child's entries are
 * replicated to other nodes than its own. One thread calls {@link #check}; the other methods are thread-safe and never block.
 */
public final class MemoryGuard {

  /** How often {@link #check} is to be called. */
  public static final Duration INTERVAL = Duration.ofMillis(100);

  private final String node;
  private final BooleanSupplier evicts;
  private @Nullable HeapGauge heap;
  private volatile Optional<Problem> local = Optional.empty();
  private volatile Optional<String> announced = Optional.empty();

  /** {@code evicts} tells whether the node has a store that works. */
  public MemoryGuard(String node, BooleanSupplier evicts) {
    this.node = node;
    this.evicts = evicts;
  }

  /** Whether the reason for a rejected start comes from a guard. */
  public static boolean isRefusal(String reason) {
    return reason.startsWith(MemoryLog.LOW_ID);
  }

  /** May block. */
  public void check(SharedSignal cluster) {
    if (heap == null) {
      heap = new HeapGauge(); // loading the management classes would delay the start
    }
    boolean low = !evicts.getAsBoolean() && heap.isLow();
    if (low && local.isEmpty()) {
      Runtime runtime = Runtime.getRuntime();
      String message = MemoryLog.LOG.low(
          node, (runtime.totalMemory() - runtime.freeMemory()) >> 20, runtime.maxMemory() >> 20);
      local = Optional.of(new Problem("memory-low", message, 1, Instant.now()));
      MemoryLog.LOG.warn(message);
    } else if (!low && local.isPresent()) {
      local = Optional.empty();
      MemoryLog.LOG.recovered(node);
    }
    try {
      local.map(Problem::message).ifPresent(cluster::raise);
      announced = cluster.poll();
    } catch (RuntimeException gridBusy) {
      MemoryLog.LOG.trace("memory signal not exchanged", gridBusy);
    }
  }

  /** Why new children are refused, if they are. */
  public Optional<String> refusal() {
    return local.map(Problem::message).or(() -> announced);
  }

  public Optional<Problem> problem() {
    return local;
  }
}
