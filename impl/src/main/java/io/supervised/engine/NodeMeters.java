package io.supervised.engine;

import io.supervised.engine.admin.backup.BackupMarker;
import io.supervised.engine.node.NodeWiring;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.StoreMetrics;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The measurements of a node that no other component reports: to telemetry, and in the status. Outlives the node's incarnations. Thread-safe. */
public final class NodeMeters {

  private static final Duration BACKUP_CHECK_INTERVAL = Duration.ofSeconds(2);

  /** Receives durations on the node's own threads. Must neither block nor throw. */
  public interface Observer {

    /** The store has written a batch. */
    void storeWritten(long nanos);

    /** An attempt to deliver a reminder begins, this long after it was due. */
    void reminderStarted(String bean, long lateMillis);
  }

  private final NodeSlot slot;
  private volatile Optional<Observer> observer = Optional.empty();
  private volatile Optional<Instant> lastBackup = Optional.empty();

  NodeMeters(NodeSlot slot) {
    this.slot = slot;
  }

  /** To be called before the join. */
  void attach(NodeWiring parts) {
    lastBackup = Optional.empty();
    // polled, because a report must not wait for a distributed registry
    Runnable poll = () -> parts.segments.poll(
        BackupMarker.KEY, marker -> lastBackup = Optional.of(BackupMarker.timeOf(marker)));
    parts.lifecycle.onJoin(poll);
    parts.lifecycle.everyBlocking(BACKUP_CHECK_INTERVAL, poll);
    parts
        .configuration
        .cluster()
        .store()
        .ifPresent(store ->
            store.onWrite(nanos -> observer.ifPresent(present -> present.storeWritten(nanos))));
    parts
        .host
        .deliveries()
        .onReminder(
            (bean, late) -> observer.ifPresent(present -> present.reminderStarted(bean, late)));
  }

  /** Replaces the observer. */
  public void observeWith(Observer next) {
    observer = Optional.of(next);
  }

  /** When the last complete backup through any node began; empty if the cluster has recorded none. */
  public Optional<Instant> lastBackup() {
    return lastBackup;
  }

  /** The entries that this node has not stored yet; empty unless it runs with a store. */
  public Optional<Integer> storeBacklog() {
    return slot.current()
        .flatMap(node -> node.parts().configuration.cluster().store())
        .flatMap(Store::metrics)
        .map(StoreMetrics::backlog);
  }

  /** The attempts to write an entry through Infinispan instead of straight to its owners, since the node has joined. */
  public long gridWrites() {
    return slot.current()
        .map(node -> node.parts().registry.committer().gridWrites())
        .orElse(0L);
  }

  /** The parked reminders and messages of this node's children, including the passivated ones. */
  public long parkedDeliveries() {
    return slot.current().stream()
        .flatMap(node -> node.parts().host.deliveries().parkedByChild().values().stream())
        .mapToLong(Integer::longValue)
        .sum();
  }
}
