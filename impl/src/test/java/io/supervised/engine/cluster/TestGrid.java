package io.supervised.engine.cluster;

import io.supervised.engine.cluster.jgroups.GroupChannel;
import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.Placement;
import io.supervised.engine.core.replica.RejoinRule.Verdict;
import io.supervised.engine.registry.replica.DirectWrites;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.infinispan.Cache;

/** One node's real data grid, which records the changes that it reports. */
public final class TestGrid implements ClusterEvents, AutoCloseable {

  public static final int SEGMENTS = 64;
  private static final long CONNECT_TIMEOUT_MILLIS = 30_000;

  /** One reported change. */
  public record GridChange(Placement placement, GridView view) {}

  public final List<GridChange> changes = new CopyOnWriteArrayList<>();
  private final ServerSocket lifeSocket;
  private final Grid grid;
  private final Cache<String, byte[]> cache;
  private final Member member;

  /** What this node tells its data grid when partitions meet. */
  public volatile Verdict verdict = Verdict.MERGE_ALL;

  public TestGrid(NodePorts endpoint, List<NodePorts> endpoints, boolean distributed)
      throws Exception {
    this(
        endpoint,
        endpoints,
        usual -> distributed ? usual.partitioned(ReplicaOptions.DEFAULT) : usual);
  }

  public TestGrid(
      NodePorts endpoint, List<NodePorts> endpoints, UnaryOperator<ClusterOptions> configured)
      throws Exception {
    // shows the next node that there is a cluster to join
    this.lifeSocket =
        new ServerSocket(endpoint.lifeAddress().port(), 50, InetAddress.getByName(endpoint.host()));
    HostsDiscovery discovery = new HostsDiscovery(endpoint, endpoints);
    String name = discovery.nameAt(endpoint);
    ClusterOptions options = configured.apply(options(discovery));
    grid = connected(options, endpoint, name);
    grid.decideRejoinsBy(() -> verdict);
    cache = grid.start();
    member = member(name, endpoint, grid.channel().self());
    HashListener listener = new HashListener(cache, GridConfiguration.factory(options), this);
    cache.addListener(listener);
    listener.reportTopology();
  }

  /** An unconnected grid that knows no other node. */
  public static Grid alone(NodePorts endpoint) throws Exception {
    HostsDiscovery discovery = new HostsDiscovery(endpoint, List.of(endpoint));
    return own(options(discovery), endpoint, "newcomer");
  }

  private static ClusterOptions options(HostsDiscovery discovery) {
    return new ClusterOptions("grid-test", discovery, SEGMENTS, false, Duration.ofSeconds(60));
  }

  private static Grid own(ClusterOptions options, NodePorts endpoint, String name)
      throws Exception {
    return new OwnGrid(
        options,
        TestGrid.class.getClassLoader(),
        JGroupsStack.xml(options.discovery(), endpoint, options.discovery().endpoints(), false),
        name,
        NodeSocketFactory.PLAIN);
  }

  /** Connects as a node does: an attempt can hang, and is then retried. */
  private static Grid connected(ClusterOptions options, NodePorts endpoint, String name)
      throws Exception {
    while (true) {
      try {
        return GridConnection.open(own(options, endpoint, name), name, CONNECT_TIMEOUT_MILLIS);
      } catch (TimeoutException timedOut) {
        ClusterLog.LOG.debug("once more", timedOut);
      }
    }
  }

  private static Member member(String name, NodePorts endpoint, UUID data) {
    return new Member(
        new NodeId(UUID.randomUUID()),
        name,
        new Address(endpoint.host(), endpoint.port()),
        data,
        new ClusterSettings(SEGMENTS, "replicated", 1, 3_000, "any", "none", "safe", "all"),
        Set.of());
  }

  public static CacheMap map(Cache<String, byte[]> cache) {
    boolean replicated = !cache.getCacheConfiguration().clustering().cacheMode().isDistributed();
    return new CacheMap(cache, replicated, Optional.empty(), refusedWrites(), key -> true);
  }

  /** Direct writes that never start. */
  static DirectWrites refusedWrites() {
    return new DirectWrites(
        UUID.randomUUID(),
        Set::of,
        (to, frame) -> false,
        (millis, task) -> {},
        Runnable::run,
        () -> {});
  }

  public Member member() {
    return member;
  }

  public Grid grid() {
    return grid;
  }

  public GroupChannel channel() {
    return grid.channel();
  }

  public Cache<String, byte[]> cache() {
    return cache;
  }

  /** Whether this node has seen the end of the rebalance among that many members. */
  public boolean isBalancedOver(int members) {
    var topology = cache.getAdvancedCache().getDistributionManager().getCacheTopology();
    return topology.getPendingCH() == null
        && topology.getCurrentCH().getMembers().size() == members;
  }

  /** The last reported change. A grid reports the first one when it has started. */
  public GridChange newest() {
    return changes.get(changes.size() - 1);
  }

  @Override
  public void gridChanged(Placement placement, GridView grid) {
    changes.add(new GridChange(placement, grid));
  }

  /** Simulates a killed process. */
  public void simulateCrash() {
    grid.simulateCrash();
  }

  @Override
  public void close() {
    grid.stop();
    grid.close();
    try {
      lifeSocket.close();
    } catch (IOException unclean) {
      throw new UncheckedIOException(unclean);
    }
  }
}
