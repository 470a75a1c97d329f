package io.supervised.engine.node;

import static java.util.Objects.requireNonNull;

import io.supervised.StartupException;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.cluster.Cluster;
import io.supervised.engine.cluster.ClusterEvents;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.recovery.RejoinGuard;
import io.supervised.engine.node.recovery.RestartMarks;
import io.supervised.engine.node.recovery.StoreRecovery;
import io.supervised.engine.node.recovery.StoreRecovery.Restored;
import io.supervised.engine.node.recovery.TableReload;
import io.supervised.engine.registry.ReplicaGuard;
import io.supervised.engine.registry.replica.ImportTarget;
import io.supervised.engine.registry.replica.ReplicaContext;
import io.supervised.engine.registry.replica.ReplicaManager;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.hosting.SegmentMaintenance;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Opens the registry after the node is admitted, so that a refused node never changes it. A node with a store
 * opens and loads the registry first, so that no cluster bootstraps without the stored entries.
 */
final class RegistryStartup {

  /** A host that starts late may have stored later rounds than this node. The wall clock exceeds those, unless it was set back. */
  private static final long ROUNDS_OF_LATE_HOSTS = 10_000;

  private static final Duration REJOIN_CHECK_INTERVAL = Duration.ofSeconds(2);

  private final NodeWiring parts;
  private final ClusterEvents events;
  private final StartProgress progress;
  private Optional<RestartMarks> marks = Optional.empty();
  private volatile @Nullable ImportTarget map;

  RegistryStartup(NodeWiring parts, ClusterEvents events, StartProgress progress) {
    this.progress = progress;
    this.parts = parts;
    this.events = events;
  }

  /** To be called before this node contacts the members. */
  void restore() {
    trackReplicas();
    Optional<Store> store = parts.configuration.cluster().store();
    if (store.isPresent()) {
      try {
        restore(store.get());
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
        throw EngineLog.LOG.interrupted();
      }
    }
  }

  private void trackReplicas() {
    ClusterOptions options = parts.configuration.cluster();
    Cluster cluster = parts.connections.cluster();
    ReplicaContext context = new ReplicaContext(
        parts.name,
        options.replicas().copies(),
        parts.configuration.ownership().available(),
        options.startTimeout(),
        options.store(),
        parts.loop::stateNow,
        cluster::segmentOfKey,
        cluster::reaches,
        parts.segments::recovered);
    ReplicaGuard replicas = cluster.trackReplicas(context);
    boolean readsArchive = archives(parts.loop.state().self());
    parts.registry.guardWith(readsArchive ? replicas : guardRejoins(replicas, options.store()));
  }

  static boolean archives(Member member) {
    return member.labels().contains(SegmentMaintenance.ARCHIVE_LABEL);
  }

  private RejoinGuard guardRejoins(ReplicaGuard replicas, Optional<Store> store) {
    Store table = store.filter(Store::isShared).orElse(null);
    RejoinGuard guard = new RejoinGuard(
        replicas,
        parts.loop::state,
        RegistryStartup::archives,
        table == null
            ? parts.connections.proof()::requireNoSoleCopy
            : archiving -> new TableReload(table, requireNonNull(map, "not open"), replicas).run(),
        task ->
            DaemonThreads.create(task, "supervised-" + parts.name + "-rejoin").start());
    parts.lifecycle.everyBlocking(REJOIN_CHECK_INTERVAL, guard::review);
    parts.lifecycle.reportsOne(guard::problem);
    return guard;
  }

  private void restore(Store store) throws InterruptedException {
    Cluster cluster = parts.connections.cluster();
    store.indexValuesOf(
        IndexedTypes.of(parts), type -> IndexedTypes.isResponsible(parts.loop.state(), type));
    progress.begin("loading its store, and has read %d entries", store::progress);
    Restored restored = new StoreRecovery(
            store,
            parts.name,
            parts.configuration.cluster().startTimeout(),
            cluster::segmentOf,
            cluster::segmentOfKey,
            cluster.importTurns(),
            cluster::size,
            cluster.replicas().map(ReplicaManager::journal))
        .restore(() -> {
          ImportTarget data = start();
          progress.begin(
              "importing its stored entries into the registry, and holds %d entries",
              cluster::localEntries);
          return data;
        });
    store.migrateWhile(() -> parts.loop.state().leads()
        && parts.loop.state().members().stream().allMatch(StoreKindCheck::usesDatabase));
    parts.discarded.report(restored.discarded());
    marks = restored.marks();
    if (restored.lastRound() > 0) {
      long margin = restored.lastRound() >= System.currentTimeMillis() ? ROUNDS_OF_LATE_HOSTS : 0;
      parts.loop.initialize(parts.loop.state().withStoredRound(restored.lastRound(), margin));
    }
  }

  /** To be called by a member; opens the data unless {@link #restore} has. */
  void open() {
    if (!parts.registry.isOpen()) {
      start();
    }
    parts.connections.cluster().replicas().ifPresent(ReplicaManager::start);
    try {
      marks.ifPresent(restored -> restored.publish(parts.loop.state().foundingRound()));
    } catch (RuntimeException gridBusy) {
      EngineLog.LOG.marksNotPublished(parts.name, gridBusy);
    }
  }

  private ImportTarget start() {
    Cluster cluster = parts.connections.cluster();
    progress.begin(
        "receiving the registry from the other nodes, and holds %d entries", cluster::localEntries);
    try {
      ImportTarget data = cluster.startData(
          events, this::withoutObservers, parts.lifecycle.timer, parts.threads.senders());
      map = data;
      parts.events.release(); // before a child can start, so that node events come first
      parts.registry.open(data, cluster.commitTargets(), parts.segments.writes());
      return data;
    } catch (StartupException explained) {
      throw explained;
    } catch (RuntimeException failed) {
      throw EngineLog.LOG.registryNotStarted(
          parts.name, String.valueOf(failed.getMessage()), failed);
    }
  }

  private Set<UUID> withoutObservers() {
    return parts.loop.state().members().stream()
        .filter(member -> !member.labels().contains(ProtocolSetup.OBSERVER_LABEL))
        .map(Member::data)
        .collect(Collectors.toSet());
  }
}
