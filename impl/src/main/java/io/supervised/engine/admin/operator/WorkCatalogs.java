package io.supervised.engine.admin.operator;

import io.supervised.engine.problem.Problem;
import io.supervised.spi.LockCatalog;
import io.supervised.spi.WorkCatalog;
import io.supervised.spi.WorkCatalog.QueueReading;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The {@link WorkCatalog}s and the {@link LockCatalog} of the application's libraries. Thread-safe. */
public final class WorkCatalogs {

  private volatile Supplier<List<WorkCatalog>> lookUp = List::of;
  private volatile Supplier<List<LockCatalog>> lookUpLocks = List::of;
  private volatile List<WorkCatalog> found = List.of();

  /** Since when each queue is stalled. */
  private final Map<String, Instant> stalls = new HashMap<>();

  /** The lookup runs at each start of the node, because a container has no beans before. */
  public void findWith(Supplier<List<WorkCatalog>> source, Supplier<List<LockCatalog>> locks) {
    lookUp = source;
    lookUpLocks = locks;
  }

  public void find() {
    found = lookUp.get();
  }

  public List<WorkCatalog> all() {
    return found;
  }

  public Optional<LockCatalog> locks() {
    return lookUpLocks.get().stream().findFirst();
  }

  public List<QueueReading> readings() {
    return found.stream().flatMap(catalog -> catalog.readings().stream()).toList();
  }

  public synchronized Collection<Problem> problems() {
    List<QueueReading> stalled =
        readings().stream().filter(reading -> reading.stall().isPresent()).toList();
    stalls.keySet().retainAll(stalled.stream().map(QueueReading::queue).toList());
    return stalled.stream()
        .map(reading -> new Problem(
            "queue-stalled",
            reading.stall().orElseThrow(),
            1,
            stalls.computeIfAbsent(reading.queue(), first -> Instant.now())))
        .toList();
  }
}
