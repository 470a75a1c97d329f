package io.supervised.engine;

import io.supervised.engine.admin.backup.BackupMarker;
import io.supervised.engine.base.problem.LossReport;
import io.supervised.engine.call.CallExchange;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.cluster.tls.SocketQueues;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.node.schedule.NodeLifecycle.Stage;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.StoreMetrics;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;

/** The measurements of a node that no other component reports: to telemetry, and in the status. Outlives the node's incarnations. Thread-safe. */
public final class NodeMeters {

  /** Receives durations on the node's own threads. Must neither block nor throw. */
  public interface Observer {

    /** The store has written a batch. */
    void storeWritten(long nanos);

    /** An attempt to deliver a reminder begins, this long after it was due. */
    void reminderStarted(String bean, long lateMillis);
  }

  /** The measured components of one incarnation. */
  record Sources(
      ChildHost host, CallExchange calls, ChildRegistry registry, Optional<Store> store) {}

  private volatile Optional<Sources> running = Optional.empty();
  private volatile Optional<Observer> observer = Optional.empty();
  private volatile Optional<Instant> lastBackup = Optional.empty();

  NodeMeters() {}

  /** To be called before the join. */
  void attach(Sources node, SegmentHost segments, NodeLifecycle lifecycle) {
    running = Optional.of(node);
    limits().values().forEach(report -> lifecycle.reportsOne(report::problem));
    lifecycle.onStop(Stage.CONNECTIONS, () -> running = Optional.empty());
    lastBackup = Optional.empty();
    // polled, because a report must not wait for a distributed registry
    Runnable poll = () -> segments.poll(
        BackupMarker.KEY, marker -> lastBackup = Optional.of(BackupMarker.timeOf(marker)));
    lifecycle.onJoin(poll);
    lifecycle.every(BackupMarker.POLL_INTERVAL, poll);
    store()
        .ifPresent(used ->
            used.onWrite(nanos -> observer.ifPresent(present -> present.storeWritten(nanos))));
    node.host()
        .deliveries()
        .onReminder(
            (bean, late) -> observer.ifPresent(present -> present.reminderStarted(bean, late)));
  }

  private Optional<Store> store() {
    return running.flatMap(Sources::store);
  }

  private Map<String, LossReport> limits() {
    return running
        .map(node -> node.calls().admission())
        .map(admission -> Map.of(
            "deadline",
            admission.lackingTime(),
            "call-memory",
            admission.lackingMemory(),
            "send-queue",
            SocketQueues.OVERFLOWS))
        .orElse(Map.of());
  }

  /** Passes on the name of each limit against overload, and how often it was reached. */
  public void forEachLimit(ObjLongConsumer<String> reached) {
    limits().forEach((limit, report) -> reached.accept(limit, report.total()));
  }

  /** The estimated bytes of this node's unanswered calls. */
  public long callBytes() {
    return running.map(node -> node.calls().admission().usedBytes()).orElse(0L);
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
    return store().flatMap(Store::metrics).map(StoreMetrics::backlog);
  }

  /** The attempts to write an entry through Infinispan instead of straight to its owners, since the node has joined. */
  public long gridWrites() {
    return running.map(node -> node.registry().committer().gridWrites()).orElse(0L);
  }

  /** The parked reminders and messages of this node's children, including the passivated ones. */
  public long parkedDeliveries() {
    return running.stream()
        .flatMap(node -> node.host().deliveries().parkedByChild().values().stream())
        .mapToLong(Integer::longValue)
        .sum();
  }
}
