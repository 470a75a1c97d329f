package io.supervised.engine.node;

import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.registry.Archiver;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.engine.segment.hosting.SegmentMaintenance;
import io.supervised.engine.segment.memory.MemoryGuard;
import io.supervised.engine.segment.passivation.DueWakeup;
import io.supervised.engine.segment.passivation.OnDemandChildren;
import io.supervised.engine.segment.passivation.UnusedChildren;
import java.util.Set;

/** Connects the components that keep the memory of a node bounded. */
record PassivationWiring(
    String nodeName,
    Configuration configuration,
    NodeLifecycle lifecycle,
    ChildHost host,
    SegmentHost segments,
    ChildRegistry registry) {

  private static final Set<String> PREVENT_EVICTION = Set.of("store-failing", "spill-failing");

  /** Schedules the passivation of idle children, their eviction, and the activation of those that are due. */
  DueWakeup install(OnDemandChildren onDemand) {
    MemoryGuard memory = memoryGuard(onDemand.unused());
    SegmentMaintenance maintenance = segments.maintenance();
    DueWakeup due = new DueWakeup(onDemand, segments, host, memory::isExhausted);
    segments.setPassivation(due::index);
    host.deliveries().includeParked(due::parked);
    host.deliveries().onAdvance(due::check);
    lifecycle.onJoin(due::start);
    lifecycle.every(DueWakeup.INTERVAL, due::check);

    if (onDemand.unused().mayEnd()) {
      lifecycle.everyBlocking(UnusedChildren.CHECK_INTERVAL, onDemand.unused()::check);
    }
    lifecycle.onJoin(() -> {
      if (registry.evicts()) {
        lifecycle.timer.every(SegmentMaintenance.EVICTION_INTERVAL, maintenance::evict);
      }
      if (registry.archive().isPresent()) {
        lifecycle.blocking.every(
            Archiver.CHECK_INTERVAL, () -> maintenance.evictFromGrid(Archiver.RETENTION));
      }
    });
    return due;
  }

  private MemoryGuard memoryGuard(MemoryGuard.Relief relief) {
    int limit = configuration.supervision().memoryLimit();
    MemoryGuard memory = new MemoryGuard(
        nodeName,
        limit,
        host.room(),
        relief,
        this::canEvict,
        registry.listings()::localBytes,
        System::nanoTime);
    segments.setMemoryGuard(memory);
    if (limit != SupervisionOptions.NO_MEMORY_LIMIT) {
      lifecycle.onJoin(() -> {
        HeapActivity heap = HeapActivity.ofThisJvm();
        memory
            .checks(registry.signal("memory"))
            .ifPresent(check -> lifecycle.blocking.every(
                MemoryGuard.INTERVAL,
                NodeLifecycle.RESTING_PERIOD,
                () -> heap.isRecent() || memory.isActing(),
                check));
      });
    }
    return memory;
  }

  private boolean canEvict() {
    return registry.evicts()
        && configuration.cluster().store().stream()
            .flatMap(store -> store.problems().stream())
            .noneMatch(problem -> PREVENT_EVICTION.contains(problem.kind()));
  }
}
