package io.supervised.engine.node;

import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.registry.Archiver;
import io.supervised.engine.registry.SharedSignal;
import io.supervised.engine.segment.hosting.SegmentMaintenance;
import io.supervised.engine.segment.memory.MemoryGuard;
import io.supervised.engine.segment.passivation.DueWakeup;
import io.supervised.engine.segment.passivation.OnDemandChildren;
import io.supervised.engine.segment.passivation.UnusedChildren;
import java.util.Set;

/** Connects the components that keep the memory of a node bounded. */
record PassivationWiring(NodeWiring node) {

  private static final Set<String> PREVENT_EVICTION = Set.of("store-failing", "spill-failing");

  /** Schedules the passivation of idle children, their eviction, and the activation of those that are due. */
  DueWakeup install(OnDemandChildren onDemand) {
    MemoryGuard memory = memoryGuard(onDemand.unused());
    SegmentMaintenance maintenance = node.segments.maintenance();
    DueWakeup due = new DueWakeup(onDemand, node.segments, node.host, memory::isExhausted);
    node.segments.setPassivation(due::index);
    node.host.deliveries().includeParked(due::parked);
    node.host.deliveries().onAdvance(due::check);
    node.lifecycle.onJoin(due::start);
    node.lifecycle.every(DueWakeup.INTERVAL, due::check);

    if (onDemand.unused().mayEnd()) {
      node.lifecycle.everyBlocking(UnusedChildren.CHECK_INTERVAL, onDemand.unused()::endUnused);
    }
    node.lifecycle.onJoin(() -> {
      if (node.registry.evicts()) {
        node.lifecycle.timer.every(SegmentMaintenance.EVICTION_INTERVAL, maintenance::evict);
      }
      if (node.registry.archive().isPresent()) {
        node.lifecycle.blocking.every(
            Archiver.CHECK_INTERVAL, () -> maintenance.evictFromGrid(Archiver.RETENTION));
      }
    });
    return due;
  }

  private MemoryGuard memoryGuard(MemoryGuard.Relief relief) {
    int limit = node.configuration.supervision().memoryLimit();
    MemoryGuard memory = new MemoryGuard(
        node.name,
        limit,
        node.host.room(),
        relief,
        this::canEvict,
        node.registry.listings()::localBytes,
        System::nanoTime);
    node.segments.setMemoryGuard(memory);
    if (limit != SupervisionOptions.NO_MEMORY_LIMIT) {
      node.lifecycle.onJoin(() -> {
        SharedSignal signal = node.registry.signal("memory");
        HeapActivity heap = HeapActivity.ofThisJvm();
        node.lifecycle.blocking.every(
            MemoryGuard.INTERVAL,
            NodeLifecycle.RESTING_PERIOD,
            () -> heap.isRecent() || memory.isActing(),
            () -> memory.check(signal));
      });
    }
    return memory;
  }

  private boolean canEvict() {
    return node.registry.evicts()
        && node.configuration.cluster().store().stream()
            .flatMap(store -> store.problems().stream())
            .noneMatch(problem -> PREVENT_EVICTION.contains(problem.kind()));
  }
}
