package io.supervised.engine.cluster;

import io.supervised.StartupException;
import io.supervised.engine.base.problem.FallbackCounter;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.cluster.jgroups.GroupChannel;
import io.supervised.engine.cluster.jgroups.QuietCloser;
import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.cluster.patch.GridTransport;
import io.supervised.engine.cluster.patch.LatinDigits;
import io.supervised.engine.cluster.patch.LibraryCheck;
import io.supervised.engine.cluster.patch.PendingRequestRetrier;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.CommitTargets;
import io.supervised.engine.registry.ReplicaGuard;
import io.supervised.engine.registry.log.RegistryLog;
import io.supervised.engine.registry.replica.CatchUpGuard;
import io.supervised.engine.registry.replica.DirectWrites;
import io.supervised.engine.registry.replica.ImportTarget;
import io.supervised.engine.registry.replica.ImportTurns;
import io.supervised.engine.registry.replica.ReplicaContext;
import io.supervised.engine.registry.replica.ReplicaManager;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.infinispan.Cache;
import org.infinispan.distribution.ch.ConsistentHash;
import org.infinispan.distribution.ch.impl.DefaultConsistentHash;
import org.infinispan.distribution.ch.impl.HashFunctionPartitioner;
import org.infinispan.distribution.ch.impl.ReplicatedConsistentHash;
import org.jspecify.annotations.Nullable;

/**
 * This node's part of the data grid. Lifecycle: {@link #connect}, then {@link #startData} once the members have admitted the node, then
 * {@link #close}. Not thread-safe, except for the queries and the methods that return at once.
 */
public final class Cluster {

  static final int ATTEMPTS = 2;

  /** The grid may need this long to replace a connection, however short the lease is. */
  private static final Duration MIN_LINK_SILENCE = Duration.ofSeconds(1);

  private final ClusterOptions options;
  private final ClassLoader loader;
  private final Set<ClassLoader> application;
  private final HashFunctionPartitioner partitioner;
  private @Nullable Object providedManager;
  private @Nullable ImportTurns importTurns;
  private volatile @Nullable Grid connection;
  private volatile Optional<ReplicaManager> replicas = Optional.empty();
  private volatile Optional<CatchUpGuard> catchUp = Optional.empty();
  private volatile Optional<DirectWrites> directWrites = Optional.empty();
  private volatile @Nullable CommitTargets commitTargets;
  private volatile Optional<ContainerReplica> container = Optional.empty();

  /**
   * Creates an unconnected instance.
   *
   * @param loader the context class loader of Infinispan's threads
   * @param application the class loaders that are discarded with the application
   */
  public Cluster(ClusterOptions options, ClassLoader loader, Set<ClassLoader> application) {
    this.options = options;
    this.loader = loader;
    this.application = Set.copyOf(application);
    this.partitioner = HashFunctionPartitioner.instance(options.segments());
  }

  /** The segment that a name hashes to; the same on every node with the same number of segments. */
  public int segmentOf(String name) {
    return partitioner.getSegment(name);
  }

  /** The segment of the data grid that stores a key of the registry. */
  public int segmentOfKey(String key) {
    return RegistryKeyPartitioner.segmentOf(key, options.segments(), partitioner);
  }

  /**
   * Connects to the other nodes' grid. An attempt can hang if a member dies meanwhile, and is then retried.
   *
   * @param endpoints the addresses at which nodes may run
   * @param sockets for connections between nodes; the application's data grid has its own
   * @throws StartupException if the others can't be reached; nothing is left open
   */
  public void connect(
      NodePorts endpoint, List<NodePorts> endpoints, String name, NodeSocketFactory sockets) {
    LibraryCheck.detect().verify();
    Duration attemptTimeout = options.startTimeout().dividedBy(ATTEMPTS);
    for (int attempt = 1; attempt <= ATTEMPTS && connection == null; attempt++) {
      try {
        connection = GridConnection.open(
            grid(endpoint, endpoints, name, sockets), name, attemptTimeout.toMillis());
      } catch (TimeoutException timedOut) {
        ClusterLog.LOG.connectTimedOut(options.name(), endpoint, attemptTimeout, attempt, ATTEMPTS);
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
        throw failure(endpoint, stop);
      } catch (ExecutionException failed) {
        throw failure(endpoint, failed.getCause());
      } catch (Exception | LinkageError failed) {
        throw failure(endpoint, failed);
      }
    }
    if (connection == null) {
      close();
      throw ClusterLog.LOG.notConnected(
          options.name(),
          endpoint,
          "no answer within " + Durations.format(options.startTimeout()),
          null);
    }
  }

  private Grid grid(
      NodePorts endpoint, List<NodePorts> endpoints, String name, NodeSocketFactory sockets)
      throws Exception {
    providedManager = options.dataGrid().get();
    if (providedManager != null) {
      return new ProvidedGrid(options, providedManager);
    }
    LatinDigits.install();
    String stack = JGroupsStack.xml(options.discovery(), endpoint, endpoints, sockets.isSecure());
    return new OwnGrid(options, loader, stack, name, sockets);
  }

  private StartupException failure(NodePorts endpoint, @Nullable Throwable cause) {
    close();
    if (cause instanceof LinkageError changed) {
      return LibraryCheck.detect().incompatible(changed);
    }
    String reason = cause == null ? "" : String.valueOf(cause.getMessage());
    return cause instanceof StartupException startupFailure
        ? startupFailure
        : ClusterLog.LOG.notConnected(options.name(), endpoint, reason, cause);
  }

  /** The address in the grid, by which the consistent hash names this node. */
  public UUID gridAddress() {
    return grid().channel().self();
  }

  /**
   * Opens the frame channel between nodes, and starts delivering frames.
   *
   * @param fork distinguishes the channels of a node; empty for calls
   * @param receiverFactory creates the receiver of the frames
   */
  public <R extends FrameChannel.Receiver> R openFrames(
      String fork, Function<FrameChannel, R> receiverFactory) {
    return grid().channel().openFrames(fork, receiverFactory);
  }

  /** Starts tracking the replicas of the registry. Must be called before {@link #startData}. */
  public ReplicaGuard trackReplicas(ReplicaContext context) {
    if (!options.distributed()) {
      CatchUpGuard guard =
          grid().channel().openFrames("/replicas", frames -> new CatchUpGuard(context, frames));
      catchUp = Optional.of(guard);
      importTurns = guard.importTurns(context);
      return guard;
    }
    ReplicaManager opened =
        grid().channel().openFrames("/replicas", frames -> new ReplicaManager(context, frames));
    replicas = Optional.of(opened);
    importTurns = opened.importTurns();
    return opened.guard();
  }

  /** Available after {@link #trackReplicas}. */
  public ImportTurns importTurns() {
    return Objects.requireNonNull(importTurns, "replicas not tracked");
  }

  /** Whether this node's part of the registry is at least as recent as those of these nodes. Blocks, and requires {@link #trackReplicas}. */
  public boolean hasCaughtUpWith(Set<UUID> peers) {
    return options.distributed()
        ? replicas.orElseThrow().hasCaughtUpWith(peers)
        : catchUp.orElseThrow().hasCaughtUpWith(peers);
  }

  /** Empty unless the registry is partitioned. */
  public Optional<ReplicaManager> replicas() {
    return replicas;
  }

  /** Removes a fenced or dead node from the data grid, where every write would wait for it, unless it answers a probe. Returns at once. */
  public void evict(Member gone) {
    channel().ifPresent(open -> open.suspect(Set.of(gone.data())));
  }

  /** As {@link #evict}, without a probe, for a member that is proved dead. It stays if its process is still connected, as a new incarnation. */
  public void evictDead(Member dead) {
    channel().ifPresent(open -> open.removeDead(dead.data()));
  }

  /**
   * Starts the replicated data, and begins to report changes of the consistent hash.
   *
   * @param withoutObservers the addresses of the members that observe no entries
   * @param senders runs tasks that may block on another node
   * @throws StartupException if the other nodes use different registry settings, or the libraries do not link
   */
  public ImportTarget startData(
      ClusterEvents events,
      Supplier<Set<UUID>> withoutObservers,
      Scheduler scheduler,
      Executor senders) {
    grid().decideRejoinsBy(events::verdict);
    FallbackCounter repeated = new FallbackCounter(RegistryLog.REPLICA_LOG::directWritesRepeated);
    DirectWrites direct = grid()
        .channel()
        .openFrames(
            "/states",
            frames -> new DirectWrites(
                gridAddress(), withoutObservers, frames, scheduler, senders, repeated::count));
    directWrites = Optional.of(direct);
    try {
      return startCache(events, direct, senders);
    } catch (LinkageError changed) {
      throw LibraryCheck.detect().incompatible(changed);
    }
  }

  /** The owners and the store of the registry. Requires {@link #startData}. */
  public CommitTargets commitTargets() {
    return Objects.requireNonNull(commitTargets, "data not started");
  }

  private ImportTarget startCache(ClusterEvents events, DirectWrites direct, Executor senders) {
    Cache<String, byte[]> cache = grid().start();
    check(cache);
    CacheMap map = new CacheMap(
        cache,
        !options.distributed(),
        options.store(),
        direct,
        key -> replicas.map(tracked -> tracked.isInSync(key)).orElse(true));
    options.store().ifPresent(store -> {
      WriteThroughStore.of(cache).forwardTo(store, cache.getAdvancedCache().getDataContainer());
      cache.addListener(new InheritedRowsListener(cache, map, store));
    });
    replicas.ifPresent(tracked -> {
      PendingRequestRetrier.retryAfterTopologyChanges(cache);
      tracked.attach(new DistributedCache(cache, map));
    });

    ContainerReplica replica = map.replica();
    commitTargets = new CommitTargets(
        direct,
        options.store().isPresent()
            ? options.store().get()::storage
            : () -> CommitTargets.Storage.NONE,
        replica::view);
    container = Optional.of(replica);
    replica.attach();
    BooleanSupplier owesEntries = keepCopyInMerges(cache, map, events, senders);
    catchUp.ifPresent(
        guard -> guard.attach(() -> GridViews.ifReadable(cache, map.view()), owesEntries));
    HashListener listener = new HashListener(cache, GridConfiguration.factory(options), events);
    cache.addListener(listener);
    listener.reportTopology();
    return map;
  }

  /** Returns whether this node may have entries that the other owners lack. The rounds of a partitioned registry repair any merge. */
  private BooleanSupplier keepCopyInMerges(
      Cache<String, byte[]> cache, CacheMap map, ClusterEvents events, Executor senders) {
    if (isGridProvided() && !options.distributed()) {
      MergeRepair repair = new MergeRepair(cache, map, senders);
      cache.addListener(repair);
      return repair::owesEntries;
    }
    DisplacedCopy copy = new DisplacedCopy(cache, map.replica(), map, events::verdict, senders);
    cache.addListener(copy);
    return copy::owesEntries;
  }

  /** A node with a store starts its data before the members can refuse it. */
  private void check(Cache<String, byte[]> cache) {
    ConsistentHash hash = GridViews.topologyOf(cache).getReadConsistentHash();
    String registry = ClusterOptions.registry(
        !(hash instanceof ReplicatedConsistentHash),
        hash instanceof DefaultConsistentHash owners ? owners.getNumOwners() : 0);
    if (hash.getNumSegments() != options.segments() || !registry.equals(options.registry())) {
      throw ClusterLog.LOG.registrySettingsDiffer(
          options.name(), options.segments(), options.registry(), hash.getNumSegments(), registry);
    }
  }

  /** The number of entries that this node holds, also while {@link #startData} receives them. */
  public int localEntries() {
    return grid().localEntries();
  }

  /** Describes the registry mode, on which all nodes of a cluster must agree. */
  public String registry() {
    return grid().registry();
  }

  /** Whether the application supplies the data grid, in which case the node may not find the others in it. */
  public boolean isGridProvided() {
    return providedManager != null;
  }

  /** The number of nodes in the grid, including this one. */
  public int size() {
    return grid().channel().members().size();
  }

  /** Whether a node is in the grid, by its address there. */
  public boolean reaches(UUID node) {
    return grid().channel().members().contains(node);
  }

  /** Reports a new control connection to a node, so that the grids merge without delay after a network partition. Returns at once. */
  public void onPeerConnected(Address lifeAddress) {
    channel().ifPresent(open -> open.onPeerConnected(NodePorts.of(lifeAddress)));
  }

  /** Stops looking for a data grid at an address, until a control connection to it is made. */
  public void forget(Address lifeAddress) {
    channel().ifPresent(open -> open.forget(NodePorts.of(lifeAddress)));
  }

  /**
   * Probes the grid's links to these nodes, unless the grid is the application's. Returns at once.
   *
   * @param responding receives the nodes that respond, whenever they change; must not wait
   */
  public void probe(List<Member> nodes, Duration lease, Consumer<Set<UUID>> responding) {
    Duration silence = Collections.max(List.of(lease.dividedBy(3), MIN_LINK_SILENCE));
    ownTransport().ifPresent(transport -> transport.probe(nodes, silence, responding));
  }

  /**
   * Removes the nodes from the data grid that are none of these members and have stopped responding, unless the grid is the application's. Every
   * write would wait for them, and they have no lease that could expire. Returns at once.
   */
  public void evictSilentNonMembers(List<Member> members, Duration lease) {
    Grid open = connection;
    if (open != null) {
      // the next call comes within a sixth of the lease, so the writes wait no longer than for a
      // member
      Duration silence =
          Collections.max(List.of(lease.multipliedBy(2).dividedBy(3), MIN_LINK_SILENCE));
      open.suspectAllBut(members.stream().map(Member::data).collect(Collectors.toSet()), silence);
    }
  }

  /** Leaves the other nodes' grid until {@link #rejoin}, unless it is the application's. Returns at once. */
  public void isolate() {
    ownTransport().ifPresent(transport -> transport.isolate(true));
  }

  /** Ends an isolation, and merges with the grid of these members. Returns at once. */
  public void rejoin(List<Member> members) {
    if (ownTransport().filter(transport -> transport.isolate(false)).isPresent()) {
      members.forEach(member -> onPeerConnected(member.address()));
    }
  }

  private Optional<GridTransport> ownTransport() {
    return channel().flatMap(GroupChannel::ownTransport);
  }

  private Optional<GroupChannel> channel() {
    return Optional.ofNullable(connection).map(Grid::channel);
  }

  /** The startup error for a data grid that has not discovered these members. */
  public StartupException gridsNotMergedError(Set<String> members) {
    return ClusterLog.LOG.gridsNotConnected(
        members,
        options.startTimeout(),
        options.name(),
        grid().channel().raw().getView().getMembers());
  }

  /**
   * Simulates a killed process; {@link #close} must still be called. From the application's data grid, only this node's cache and channel
   * forks are removed, which that grid sees as a graceful shutdown.
   */
  public void simulateCrash() {
    replicas.ifPresent(ReplicaManager::close);
    grid().simulateCrash();
  }

  /** Leaves the grid and closes the open resources that the node owns: the caches, then the channel, then their threads. */
  public void close() {
    Grid open = connection;
    if (open != null) {
      directWrites.ifPresent(DirectWrites::close);
      container.ifPresent(replica -> QuietCloser.closeQuietly("listener", replica::detach));
      replicas.ifPresent(tracked -> QuietCloser.closeQuietly("replicas", tracked::leave));
      catchUp.ifPresent(CatchUpGuard::close);
      GridConnection.close(open);
    }
    if (providedManager == null) { // else the application's Infinispan keeps running
      QuietCloser.closeQuietly("threads", () -> ClassLoaderCleanup.release(application));
    }
    connection = null;
  }

  Grid grid() {
    return Objects.requireNonNull(connection, "not connected");
  }
}
