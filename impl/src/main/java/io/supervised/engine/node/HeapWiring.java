package io.supervised.engine.node;

import io.supervised.engine.hosting.PassivatedSegments;
import io.supervised.engine.memory.MemoryGuard;
import io.supervised.engine.passivation.DueWakeup;
import io.supervised.engine.registry.SharedSignal;
import io.supervised.engine.store.Store;
import java.time.Duration;
import java.util.Optional;

/** Connects and schedules eviction, the activation of due children, and the memory guard. */
final class HeapWiring {

  private static final Duration EVICT = Duration.ofMillis(500);

  private final MemoryGuard memory;
  private final DueWakeup wakeup;
  private final NodeWiring parts;

  /** The guard waits for collections and for the data grid, which must not delay other timers. */
  private final Timer memoryTimer;

  HeapWiring(NodeWiring parts) {
    this.parts = parts;
    this.memoryTimer = new Timer("supervised-" + parts.name + "-memory");
    Optional<Store> store = parts.configuration.cluster().store();
    this.memory = new MemoryGuard(
        parts.name,
        () -> parts.registry.evicts()
            && store.stream().allMatch(present -> present.problems().isEmpty()));
    PassivatedSegments passivated = parts.segments.passivated();
    this.wakeup = new DueWakeup(
        parts.onDemand,
        passivated,
        parts.host,
        parts.host.deliveries().clock()::instant,
        () -> memory.problem().isPresent());
    passivated.follow(wakeup);
    parts.host.deliveries().includeParked(passivated::parked);
    parts.host.deliveries().onAdvance(wakeup::check);
    parts.segments.guardWith(memory);
  }

  /** To be called once the registry is open. */
  void start() {
    SharedSignal signal = parts.registry.signal("memory");
    memoryTimer.every(MemoryGuard.INTERVAL, () -> memory.check(signal));
    parts.timer.every(DueWakeup.INTERVAL, wakeup::check);
    if (parts.registry.evicts()) {
      parts.timer.every(EVICT, parts.segments.maintenance()::evict);
    }
  }

  void close() {
    memoryTimer.close();
  }
}
