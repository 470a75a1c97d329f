package io.supervised.engine.node;

import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.registry.SharedSignal;
import io.supervised.engine.segment.hosting.MemoryGuard;
import io.supervised.engine.segment.passivation.DueWakeup;
import java.time.Duration;
import java.util.Set;

/** Connects and schedules eviction, the activation of due children, and the memory guard. */
final class HeapWiring {

  private static final Duration EVICTION_INTERVAL = Duration.ofMillis(500);
  private static final Set<String> PREVENT_EVICTION = Set.of("store-failing", "spill-failing");

  private final MemoryGuard memory;
  private final DueWakeup wakeup;
  private final NodeWiring parts;

  /** The guard scans the registry and waits for the data grid, which must not delay other timers. */
  private final TaskTimer memoryTimer;

  HeapWiring(NodeWiring parts) {
    this.parts = parts;
    this.memoryTimer = new TaskTimer("supervised-" + parts.name + "-memory");
    int limit = parts.configuration.supervision().memoryLimit();
    this.memory = new MemoryGuard(
        parts.name, limit, this::evicts, parts.registry::localBytes, System::nanoTime);

    this.wakeup = new DueWakeup(
        parts.onDemand,
        parts.segments,
        parts.host,
        parts.host.deliveries().clock()::instant,
        () -> memory.problem().isPresent());
    parts.segments.setPassivation(wakeup::index);
    parts.host.deliveries().includeParked(wakeup::parked);
    parts.host.deliveries().onAdvance(wakeup::check);
    parts.segments.setMemoryGuard(memory);
  }

  private boolean evicts() {
    return parts.registry.evicts()
        && parts.configuration.cluster().store().stream()
            .flatMap(store -> store.problems().stream())
            .noneMatch(problem -> PREVENT_EVICTION.contains(problem.kind()));
  }

  DueWakeup wakeup() {
    return wakeup;
  }

  /** To be called once the registry is open. */
  void start() {
    if (parts.configuration.supervision().memoryLimit() != SupervisionOptions.NO_MEMORY_LIMIT) {
      SharedSignal signal = parts.registry.signal("memory");
      memoryTimer.every(MemoryGuard.INTERVAL, () -> memory.check(signal));
    }
    parts.timer.every(DueWakeup.INTERVAL, wakeup::check);
    if (parts.registry.evicts()) {
      parts.timer.every(EVICTION_INTERVAL, parts.segments.maintenance()::evict);
    }
  }

  void close() {
    memoryTimer.close();
  }
}
