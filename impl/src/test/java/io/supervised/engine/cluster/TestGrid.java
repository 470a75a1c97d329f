package io.supervised.engine.cluster;

import io.supervised.engine.core.Address;
import io.supervised.engine.core.ClusterSettings;
import io.supervised.engine.core.GridView;
import io.supervised.engine.core.Member;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.core.Placement;
import io.supervised.engine.format.FormatGate;
import io.supervised.engine.log.ClusterLog;
import io.supervised.engine.peer.HostsDiscovery;
import io.supervised.engine.peer.NodePorts;
import io.supervised.engine.tls.Sockets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.infinispan.Cache;

/** One node's real data grid, and what it told. */
public final class TestGrid implements ClusterEvents, AutoCloseable {

  static final int SEGMENTS = 64;
  private static final long PATIENCE_MILLIS = 30_000;

  /** What was told at one moment. */
  public record News(Placement placement, GridView view) {}

  final List<News> told = new CopyOnWriteArrayList<>();
  private final ServerSocket life;
  private final Grid grid;
  private final Cache<String, byte[]> cache;
  private final Member member;

  public TestGrid(NodePorts place, List<NodePorts> places, boolean distributed) throws Exception {
    this(place, places, usual -> distributed ? usual.partitioned(ReplicaOptions.DEFAULT) : usual);
  }

  TestGrid(NodePorts place, List<NodePorts> places, UnaryOperator<ClusterOptions> configured)
      throws Exception {
    // by this the next one sees that there is somebody to join
    this.life = new ServerSocket(place.life().port(), 50, InetAddress.getByName(place.host()));
    HostsDiscovery discovery = new HostsDiscovery(place, places);
    String name = discovery.nameAt(place);
    ClusterOptions options = configured.apply(options(discovery));
    grid = connected(options, place, name);
    cache = grid.start();
    member = member(name, place, grid.channel().self());
    HashListener listener = new HashListener(cache, Caches.factory(options), this);
    cache.addListener(listener);
    listener.tell();
  }

  /** A node's grid that is not connected and knows of nobody. */
  public static Grid alone(NodePorts place) throws Exception {
    HostsDiscovery discovery = new HostsDiscovery(place, List.of(place));
    return own(options(discovery), place, "newcomer");
  }

  private static ClusterOptions options(HostsDiscovery discovery) {
    return new ClusterOptions("grid-test", discovery, SEGMENTS, false, Duration.ofSeconds(60));
  }

  private static Grid own(ClusterOptions options, NodePorts place, String name) throws Exception {
    return new OwnGrid(
        options,
        TestGrid.class.getClassLoader(),
        Stack.xml(options.discovery(), place, options.discovery().places()),
        name,
        Sockets.PLAIN);
  }

  /** As nodes do it: it can hang, and is tried again then. */
  private static Grid connected(ClusterOptions options, NodePorts place, String name)
      throws Exception {
    while (true) {
      try {
        return Connection.open(own(options, place, name), name, PATIENCE_MILLIS).grid();
      } catch (TimeoutException hangs) {
        ClusterLog.LOG.debug("once more", hangs);
      }
    }
  }

  private static Member member(String name, NodePorts place, UUID data) {
    return new Member(
        new NodeId(UUID.randomUUID()),
        name,
        new Address(place.host(), place.port()),
        data,
        new ClusterSettings(SEGMENTS, "replicated", 1, 3_000, "any", "none", "safe", "all"));
  }

  static CacheMap map(Cache<String, byte[]> cache) {
    boolean replicated = !cache.getCacheConfiguration().clustering().cacheMode().isDistributed();
    return new CacheMap(cache, replicated, Optional.empty(), () -> FormatGate.CURRENT);
  }

  Member member() {
    return member;
  }

  public GroupChannel channel() {
    return grid.channel();
  }

  public Cache<String, byte[]> cache() {
    return cache;
  }

  /** Whether this node has seen the end of the rebalance among that many members. */
  boolean isBalancedOver(int members) {
    var topology = cache.getAdvancedCache().getDistributionManager().getCacheTopology();
    return topology.getPendingCH() == null
        && topology.getCurrentCH().getMembers().size() == members;
  }

  /** Only for a grid that has told of something, which it does once it has started. */
  public News newest() {
    return told.get(told.size() - 1);
  }

  @Override
  public void gridChanged(Placement placement, GridView grid) {
    told.add(new News(placement, grid));
  }

  /** As a killed process. */
  void cut() {
    grid.cut();
  }

  @Override
  public void close() {
    grid.stop();
    grid.close();
    try {
      life.close();
    } catch (IOException unclean) {
      throw new UncheckedIOException(unclean);
    }
  }
}
