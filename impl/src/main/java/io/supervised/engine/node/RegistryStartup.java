package io.supervised.engine.node;

import static java.util.Objects.requireNonNull;

import io.supervised.StartupException;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.cluster.Cluster;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.node.application.RenamedBeans;
import io.supervised.engine.node.health.StoreKindCheck;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.recovery.DiscardedStateDetector;
import io.supervised.engine.node.recovery.LinkedDirectories;
import io.supervised.engine.node.recovery.PurgedStateSweep;
import io.supervised.engine.node.recovery.RejoinGuard;
import io.supervised.engine.node.recovery.StoreRecovery;
import io.supervised.engine.node.recovery.StoreRecovery.Restored;
import io.supervised.engine.node.recovery.TableReload;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.ReplicaGuard;
import io.supervised.engine.registry.replica.ImportTarget;
import io.supervised.engine.registry.replica.ReplicaContext;
import io.supervised.engine.registry.replica.ReplicaManager;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.EntryLookup;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.engine.segment.hosting.SegmentMaintenance;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens the registry after the node is admitted, so that a refused node never changes it. A node with a store
 * opens and loads the registry first, so that no cluster bootstraps without the stored entries.
 */
record RegistryStartup(
    String nodeName,
    Configuration configuration,
    Connections connections,
    EventLoop loop,
    NodeLifecycle lifecycle,
    ChildRegistry registry,
    SegmentHost segments,
    StartProgress progress,
    DiscardedStateDetector discarded,
    Supplier<ImportTarget> startData,
    Runnable releaseEvents) {

  /**
   * A host that starts late may have stored later rounds than this node. The wall clock exceeds those, unless it was
   * set back.
   */
  private static final long ROUNDS_OF_LATE_HOSTS = 10_000;

  /** To be called before this node contacts the members. Returns the result for {@link #open}. */
  Optional<Restored> restore() throws InterruptedException {
    segments.holdChildren(true);
    AtomicReference<@Nullable ImportTarget> map = new AtomicReference<>();
    trackReplicas(() -> requireNonNull(map.get(), "not open"));
    Optional<Store> store = configuration.cluster().store();
    if (store.isPresent()) {
      return load(store.get(), map::set);
    }
    admit(key -> null);
    return Optional.empty();
  }

  private void admit(EntryLookup stored) throws InterruptedException {
    progress.begin("checking that no other application or cluster uses its name");
    connections
        .applications()
        .beforeJoin(connections.self(), stored, connections.network(), connections.cluster()::size);
    if (connections.presence().isPresent()) {
      connections.presence().get().enter(configuration.cluster().startTimeout());
    }
    configuration.cluster().store().ifPresent(this::reportLoading);
  }

  private void reportLoading(Store store) {
    progress.begin("loading its store, and has read %d entries", store::progress);
  }

  private Optional<Restored> load(Store store, Consumer<ImportTarget> started)
      throws InterruptedException {
    Cluster cluster = connections.cluster();
    reportLoading(store);
    Restored restored = new StoreRecovery(
            store,
            nodeName,
            configuration.cluster().startTimeout(),
            cluster::segmentOf,
            cluster::segmentOfKey,
            cluster.importTurns(),
            cluster::size,
            cluster.replicas().map(ReplicaManager::journal))
        .restore(this::admit, () -> {
          ImportTarget data = start(started);
          if (!store.isShared()) {
            PurgedStateSweep sweep =
                new PurgedStateSweep(new RegistryLookup(registry, segments::homeOf), data);
            lifecycle.everyBlocking(PurgedStateSweep.INTERVAL, () -> sweep.check(loop.state()));
          }
          progress.begin(
              "importing its stored entries into the registry, and holds %d entries",
              cluster::localEntries);
          return data;
        });
    store.migrateWhile(() -> loop.state().leads()
        && loop.state().members().stream().allMatch(StoreKindCheck::usesDatabase));
    discarded.reportStored(restored.discarded(), restored.lastRound());
    if (restored.lastRound() > 0) {
      long margin = restored.lastRound() >= System.currentTimeMillis() ? ROUNDS_OF_LATE_HOSTS : 0;
      loop.initialize(loop.state().withStoredRound(restored.lastRound(), margin));
    }
    if (!store.isShared() && store.progress() > 0) {
      boolean oneMachine = configuration.cluster().discovery() instanceof LocalDiscovery;
      loop.initialize(loop.state().withJournals(oneMachine));
    }
    return Optional.of(restored);
  }

  private void trackReplicas(Supplier<ImportTarget> map) {
    ClusterOptions options = configuration.cluster();
    Cluster cluster = connections.cluster();
    ReplicaContext context = new ReplicaContext(
        nodeName,
        options.replicas().copies(),
        configuration.ownership().available(),
        options.startTimeout(),
        options.store(),
        loop::stateNow,
        cluster::segmentOfKey,
        cluster::reaches,
        segments.maintenance()::recovered);
    ReplicaGuard replicas = cluster.trackReplicas(context);
    boolean readsArchive = archives(loop.state().self());
    registry.guardWith(readsArchive ? replicas : guardRejoins(replicas, map));
  }

  static boolean archives(Member member) {
    return member.labels().contains(SegmentMaintenance.ARCHIVE_LABEL);
  }

  private RejoinGuard guardRejoins(ReplicaGuard replicas, Supplier<ImportTarget> map) {
    Store table = configuration.cluster().store().filter(Store::isShared).orElse(null);
    Executor threads =
        task -> DaemonThreads.create(task, "supervised-" + nodeName + "-rejoin").start();
    RejoinGuard guard = new RejoinGuard(
        replicas,
        loop::state,
        RegistryStartup::archives,
        table == null
            ? connections.proof()::requireNoSoleCopy
            : archiving -> new TableReload(table, map.get(), replicas).run(),
        Optional.ofNullable(table)
            .map(shared -> () -> new TableReload(shared, map.get(), replicas).runIfReadable()),
        threads);
    lifecycle.everyBlocking(RejoinGuard.INTERVAL, guard::review);
    lifecycle.reportsOne(guard::problem);
    return guard;
  }

  /** To be called by a member; opens the data unless {@link #restore} has, and lets children start. */
  void open(Optional<Restored> restored) throws InterruptedException {
    if (!registry.isOpen()) {
      start(data -> {});
    }
    connections.cluster().replicas().ifPresent(ReplicaManager::start);
    Optional<LinkedDirectories> directories = restored.flatMap(Restored::directories);
    if (directories.isPresent()) {
      directories.get().joined();
    }
    try {
      restored
          .flatMap(Restored::marks)
          .ifPresent(marks -> marks.publish(loop.state().foundingRound()));
    } catch (RuntimeException gridBusy) {
      EngineLog.LOG.marksNotPublished(nodeName, gridBusy);
    }
    progress.begin("comparing its beans with the stored states");
    new RenamedBeans(
            segments.beans().values(),
            new RegistryLookup(registry, segments::homeOf),
            segments.stateCodec(),
            configuration.cluster().store().isPresent())
        .check(loop.state());
    segments.holdChildren(false);
  }

  private ImportTarget start(Consumer<ImportTarget> started) {
    Cluster cluster = connections.cluster();
    progress.begin("opening the registry, and holds %d entries", cluster::localEntries);
    try {
      ImportTarget data = startData.get();
      started.accept(data);
      releaseEvents.run(); // before a child can start, so that node events come first
      registry.open(data, cluster.commitTargets(), segments.writes());
      return data;
    } catch (StartupException explained) {
      throw explained;
    } catch (RuntimeException failed) {
      throw EngineLog.LOG.registryNotStarted(nodeName, String.valueOf(failed.getMessage()), failed);
    }
  }
}
