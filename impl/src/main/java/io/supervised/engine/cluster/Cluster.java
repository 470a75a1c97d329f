package io.supervised.engine.cluster;

import io.supervised.StartupException;
import io.supervised.engine.call.FrameChannel;
import io.supervised.engine.cluster.jgroups.GridTransport;
import io.supervised.engine.core.Address;
import io.supervised.engine.core.EpochRecord;
import io.supervised.engine.core.Member;
import io.supervised.engine.format.FormatGate;
import io.supervised.engine.log.ClusterLog;
import io.supervised.engine.peer.NodePorts;
import io.supervised.engine.registry.ReplicaGuard;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.replica.CatchUpGuard;
import io.supervised.engine.replica.ReplicaContext;
import io.supervised.engine.replica.Replicas;
import io.supervised.engine.text.Durations;
import io.supervised.engine.tls.Sockets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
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

  private static final int ATTEMPTS = 2;

  /** The grid may need this long to replace a connection, however short the lease is. */
  private static final Duration LEAST_LINK_SILENCE = Duration.ofSeconds(1);

  private final ClusterOptions options;
  private final ClassLoader loader;
  private final Set<ClassLoader> application;
  private final HashFunctionPartitioner partitioner;
  private @Nullable Object given;
  private volatile @Nullable Connection connection;
  private volatile Optional<Replicas> replicas = Optional.empty();
  private volatile Optional<CatchUpGuard> catchUp = Optional.empty();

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
    return KeySegments.segmentOf(key, options.segments(), partitioner);
  }

  /**
   * Connects to the other nodes' grid. An attempt can hang if a member dies meanwhile, and is then retried.
   *
   * @param places the addresses at which nodes may run
   * @param sockets for connections between nodes; the application's data grid has its own
   * @throws StartupException if the others can't be reached; nothing is left open
   */
  public void connect(NodePorts place, List<NodePorts> places, String name, Sockets sockets) {
    GridLibrary library = GridLibrary.here();
    library.warn();
    InfinispanJars.check(Cluster.class.getClassLoader(), library.built());
    Duration patience = options.startTimeout().dividedBy(ATTEMPTS);
    for (int attempt = 1; attempt <= ATTEMPTS && connection == null; attempt++) {
      try {
        connection = Connection.open(grid(place, places, name, sockets), name, patience.toMillis());
      } catch (TimeoutException hangs) {
        ClusterLog.LOG.connectingHangs(options.name(), place, patience, attempt, ATTEMPTS);
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
        throw failure(place, stop);
      } catch (ExecutionException failed) {
        throw failure(place, failed.getCause());
      } catch (Exception failed) {
        throw failure(place, failed);
      }
    }
    if (connection == null) {
      close();
      throw ClusterLog.LOG.notConnected(
          options.name(),
          place,
          "no answer within " + Durations.format(options.startTimeout()),
          null);
    }
  }

  private Grid grid(NodePorts place, List<NodePorts> places, String name, Sockets sockets)
      throws Exception {
    given = options.dataGrid().get();
    return given == null
        ? new OwnGrid(
            options,
            loader,
            Stack.xml(options.discovery(), place, places, sockets.areSecure()),
            name,
            sockets)
        : new GivenGrid(options, given);
  }

  private StartupException failure(NodePorts place, @Nullable Throwable cause) {
    close();
    return cause instanceof StartupException clear
        ? clear
        : ClusterLog.LOG.notConnected(
            options.name(), place, cause == null ? "" : String.valueOf(cause.getMessage()), cause);
  }

  /** The address in the grid, by which the consistent hash names this node. */
  public UUID data() {
    return grid().channel().self();
  }

  /**
   * Opens the frame channel between nodes, and starts delivering frames.
   *
   * @param receiving creates the receiver of the frames
   */
  public <R extends FrameChannel.Receiver> R openFrames(Function<FrameChannel, R> receiving) {
    return grid().channel().openFrames(receiving);
  }

  /** Starts tracking the replicas of the registry. Must be called before {@link #startData}. */
  public ReplicaGuard trackReplicas(ReplicaContext context) {
    if (!options.distributed()) {
      CatchUpGuard guard =
          grid().channel().openFrames("/replicas", frames -> new CatchUpGuard(context, frames));
      catchUp = Optional.of(guard);
      return guard;
    }
    Replicas opened =
        grid().channel().openFrames("/replicas", frames -> new Replicas(context, frames));
    replicas = Optional.of(opened);
    return opened.guard();
  }

  /** Empty unless the registry is partitioned. */
  public Optional<Replicas> replicas() {
    return replicas;
  }

  /** Removes the fenced nodes among these former members from the data grid, where every write would wait for them. Returns at once. */
  public void evict(List<Member> gone, @Nullable EpochRecord epoch) {
    Connection open = connection;
    if (open != null && epoch != null) {
      open.grid()
          .channel()
          .suspect(
              gone.stream().filter(epoch::hasFenced).map(Member::data).collect(Collectors.toSet()));
    }
  }

  /**
   * Starts the replicated data, and begins to report changes of the consistent hash.
   *
   * @throws StartupException if the other nodes use different registry settings
   */
  public ReplicatedMap startData(ClusterEvents events, FormatGate formats) {
    Cache<String, byte[]> cache = grid().start();
    check(cache);
    ReplicatedMap map = new CacheMap(cache, !options.distributed(), options.store(), formats);
    options.store().ifPresent(store -> {
      WriteThroughStore.of(cache).goTo(store, cache.getAdvancedCache().getDataContainer());
      cache.addListener(new InheritedRows(cache, map, store));
    });
    replicas.ifPresent(tracked -> {
      cache.addListener(new OutdatedWrites(cache));
      tracked.attach(new DistributedCache(cache, map));
    });
    catchUp.ifPresent(guard -> guard.attach(() -> GridViews.ifReadable(cache, map.view())));
    HashListener listener = new HashListener(cache, Caches.factory(options), events);
    cache.addListener(listener);
    listener.tell();
    return map;
  }

  /** A node with a store starts its data before the members can refuse it. */
  private void check(Cache<String, byte[]> cache) {
    ConsistentHash hash = cache
        .getAdvancedCache()
        .getDistributionManager()
        .getCacheTopology()
        .getReadConsistentHash();
    String registry = ClusterOptions.registry(
        !(hash instanceof ReplicatedConsistentHash),
        hash instanceof DefaultConsistentHash owners ? owners.getNumOwners() : 0);
    if (hash.getNumSegments() != options.segments() || !registry.equals(options.registry())) {
      throw ClusterLog.LOG.otherData(
          options.name(), options.segments(), options.registry(), hash.getNumSegments(), registry);
    }
  }

  /** Describes the registry mode, on which all nodes of a cluster must agree. */
  public String registry() {
    return grid().registry();
  }

  /** Whether the application supplies the data grid, in which case the node may not find the others in it. */
  public boolean isGiven() {
    return given != null;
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
  public void reached(Address life) {
    Connection open = connection;
    if (open != null) {
      open.grid().channel().reached(NodePorts.of(life));
    }
  }

  /** Stops looking for a data grid at an address, until a control connection to it is made. */
  public void forget(Address life) {
    Connection open = connection;
    if (open != null) {
      open.grid().channel().forget(NodePorts.of(life));
    }
  }

  /**
   * Probes the grid's links to these nodes, unless the grid is the application's. Returns at once.
   *
   * @param responding receives the nodes that respond, whenever they change; must not wait
   */
  public void probe(List<Member> nodes, Duration lease, Consumer<Set<UUID>> responding) {
    Duration silence = Collections.max(List.of(lease.dividedBy(3), LEAST_LINK_SILENCE));
    ownTransport().ifPresent(transport -> transport.probe(nodes, silence, responding));
  }

  /** Leaves the other nodes' grid until {@link #rejoin}, unless it is the application's. Returns at once. */
  public void isolate() {
    ownTransport().ifPresent(transport -> transport.isolate(true));
  }

  /** Ends an isolation, and merges with the grid of these members. Returns at once. */
  public void rejoin(List<Member> members) {
    if (ownTransport().filter(transport -> transport.isolate(false)).isPresent()) {
      members.forEach(member -> reached(member.address()));
    }
  }

  private Optional<GridTransport> ownTransport() {
    return Optional.ofNullable(connection).flatMap(open -> open.grid().channel().ownTransport());
  }

  /** The startup error for a data grid that has not discovered these members. */
  public StartupException apart(Set<String> members) {
    return ClusterLog.LOG.gridsApart(
        members,
        options.startTimeout(),
        options.name(),
        grid().channel().raw().getView().getMembers());
  }

  /**
   * Simulates a killed process; {@link #close} must still be called. From the application's data grid, only this node's cache and channel
   * forks are removed, which that grid sees as a graceful shutdown.
   */
  public void cut() {
    replicas.ifPresent(Replicas::close);
    grid().cut();
  }

  /** Leaves the grid and closes the open resources that the node owns: the caches, then the channel, then their threads. */
  public void close() {
    Connection open = connection;
    if (open != null) {
      replicas.ifPresent(tracked -> Closing.quietly("replicas", tracked::leave));
      catchUp.ifPresent(CatchUpGuard::close);
      open.close();
    }
    if (given == null) { // else the application's Infinispan keeps running
      Closing.quietly("threads", () -> LoaderRelease.release(application));
    }
    connection = null;
  }

  private Grid grid() {
    return Objects.requireNonNull(connection, "not connected").grid();
  }
}
