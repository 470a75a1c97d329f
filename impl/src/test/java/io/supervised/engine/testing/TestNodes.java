package io.supervised.engine.testing;

import static io.supervised.engine.testing.TestTimeouts.LONG_DEADLINE;
import static io.supervised.engine.testing.TestTimeouts.LONG_LEASE;
import static io.supervised.engine.testing.TestTimeouts.START;

import io.supervised.ClusterNode;
import io.supervised.RestartLimit;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.child.bean.RebalanceRule;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.node.event.SupervisorEvent.ChildStarted;
import io.supervised.engine.node.event.SupervisorEvent.ChildStopped;
import io.supervised.engine.node.event.SupervisorEvent.NodeDown;
import io.supervised.engine.node.event.SupervisorEvent.NodeUp;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.Configurations;
import io.supervised.engine.node.options.RebalanceOptions;
import io.supervised.engine.segment.placement.PlacementOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Several nodes of one cluster in this JVM, on ports of their own. */
public final class TestNodes implements AutoCloseable {

  /** A policy that gives up after three restarts, even if they take long on a slow machine. */
  public static final BeanPolicy THREE_RESTARTS = new BeanPolicy(
      BeanPolicy.DEFAULT.restart(),
      new RestartLimit(3, Duration.ofMinutes(5)),
      Optional.empty(),
      Set.of(),
      Optional.empty(),
      RebalanceRule.WHEN_IDLE,
      Optional.empty(),
      NodeLabels.NONE);

  /** A policy that treats every exception as an application exception. */
  public static final BeanPolicy NEVER_CRASHES = new BeanPolicy(
      BeanPolicy.DEFAULT.restart(),
      BeanPolicy.DEFAULT.limit(),
      Optional.empty(),
      Set.of(Throwable.class),
      Optional.empty(),
      RebalanceRule.WHEN_IDLE,
      Optional.empty(),
      NodeLabels.NONE);

  private static final int NAMES_IN_ALL_SEGMENTS = 1_000;

  /** The first port of each cluster. */
  private static final Map<String, Integer> PORTS = new ConcurrentHashMap<>();

  private final ClusterOptions options;
  private final List<ClusterSupervisor> started = new CopyOnWriteArrayList<>();

  public TestNodes(String cluster) {
    int port = PORTS.computeIfAbsent(cluster, drawn -> TestPorts.draw());
    this.options =
        new ClusterOptions(cluster, new LocalDiscovery(port, TestPorts.NODES), 64, false, START);
  }

  /** A configuration for that cluster, with a deadline and a lease that suffice on a busy machine. */
  public static Configuration configuration(ClusterOptions cluster) {
    return Configuration.defaults().in(cluster).with(LONG_DEADLINE).with(LONG_LEASE);
  }

  /** The configuration of a node of this cluster. */
  public Configuration configuration() {
    return configuration(options);
  }

  public ClusterOptions options() {
    return options;
  }

  static ClusterSupervisor node(
      Configuration configuration, List<SupervisedBean> beans, SupervisorListener listener) {
    return new ClusterSupervisor(
        configuration, beans, Subscriptions.NONE, listener, TestNodes.class.getClassLoader());
  }

  /** Registers a node to be closed with the others. */
  public void register(ClusterSupervisor node) {
    started.add(node);
  }

  public ClusterSupervisor start(String name, SupervisedBean... beans) {
    return start(name, options, SupervisorListener.NONE, beans);
  }

  /** Starts a node with an admin endpoint. */
  public ClusterSupervisor start(AdminOptions admin, String name, SupervisedBean... beans) {
    return start(configuration(options).with(admin).named(name), beans);
  }

  /** Creates an unstarted node, which is closed with the others. */
  public ClusterSupervisor create(String name, CallOptions calls, SupervisedBean... beans) {
    return create(configuration(options).with(calls).named(name), beans);
  }

  public ClusterSupervisor create(Configuration configuration, SupervisedBean... beans) {
    ClusterSupervisor node = node(configuration, List.of(beans), SupervisorListener.NONE);
    started.add(node);
    return node;
  }

  public ClusterSupervisor start(String name, PlacementOptions placement, SupervisedBean... beans) {
    return start(Configurations.with(configuration(options), placement).named(name), beans);
  }

  public ClusterSupervisor start(String name, RebalanceOptions rebalance, SupervisedBean... beans) {
    return start(Configurations.with(configuration(options), rebalance).named(name), beans);
  }

  /** Starts a node with named supervisors, each with its own deadline or the default. */
  public ClusterSupervisor start(
      String name, Map<String, Optional<Duration>> supervisors, SupervisedBean... beans) {
    return start(Configurations.with(configuration(options), supervisors).named(name), beans);
  }

  public ClusterSupervisor start(Configuration configuration, SupervisedBean... beans) {
    ClusterSupervisor node = create(configuration, beans);
    node.start();
    return node;
  }

  public ClusterSupervisor start(
      String name, ClusterOptions with, SupervisorListener listener, SupervisedBean... beans) {
    Configuration configuration = configuration(with).named(name);
    ClusterSupervisor node = node(configuration, List.of(beans), listener);
    started.add(node);
    node.start();
    return node;
  }

  /** Whether each of these nodes finds each child on its preferred node, so that none is about to move. */
  public static boolean areSettled(
      Collection<ClusterSupervisor> nodes, Collection<String> children) {
    return nodes.stream()
        .allMatch(node -> children.stream().allMatch(child -> isOnPreferredNode(node, child)));
  }

  /** Whether each of these nodes knows all of them and sees each with its share, so that nothing is about to move. */
  public static boolean areBalanced(Collection<ClusterSupervisor> nodes) {
    return nodes.stream()
        .allMatch(node -> node.nodes().size() == nodes.size() && seesAllShares(node, nodes.size()));
  }

  private static boolean seesAllShares(ClusterSupervisor node, int nodes) {
    Set<ClusterNode> owners = new HashSet<>();
    Set<Integer> segments = new HashSet<>();
    for (int number = 0; number < NAMES_IN_ALL_SEGMENTS; number++) {
      String name = "any-" + number;
      // one name for each segment, because an explanation may query the store
      if (!DeliveryControl.node(node)
          .map(running -> segments.add(running.directory().segmentOf(name)))
          .orElse(true)) {
        continue;
      }
      Optional<ClusterNode> owner = node.nodeFor(name);
      if (!owner.equals(node.explain(name).candidates().stream().findFirst())) {
        return false;
      }
      owner.ifPresent(owners::add);
    }
    return owners.size() == nodes;
  }

  private static boolean isOnPreferredNode(ClusterSupervisor node, String child) {
    Optional<ClusterNode> where = node.whereIs(child);
    return where.isPresent()
        && where.equals(node.explain(child).candidates().stream().findFirst());
  }

  @Override
  public void close() {
    started.forEach(ClusterSupervisor::close);
  }

  /** Records events as strings. */
  public static final class RecordingListener implements SupervisorListener {

    private final List<String> entries = Collections.synchronizedList(new ArrayList<>());

    /** The events so far. */
    public List<String> entries() {
      return List.of(entries.toArray(String[]::new));
    }

    @Override
    public void onEvent(SupervisorEvent event) {
      if (event instanceof NodeUp up) {
        entries.add("up " + up.node());
      } else if (event instanceof NodeDown down) {
        entries.add("down " + down.node());
      } else if (event instanceof ChildStarted started) {
        entries.add("started " + started.child().name());
      } else if (event instanceof ChildStopped stopped) {
        entries.add("stopped " + stopped.child().name());
      }
    }
  }
}
