package io.supervised.engine.node.options;

import io.supervised.engine.call.CallOptions;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.segment.placement.PlacementOptions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The settings of one node. Values are not validated here; the code that reads external configuration validates them first.
 *
 * @param cluster how the node finds its cluster
 * @param ownership the safety and speed of failover
 * @param calls how calls are made
 * @param placement which nodes may run which children
 * @param rebalance how children move when no node has failed
 * @param supervision how the node handles children that crash or hang
 * @param supervisors the named supervisors, each with the deadline of its calls and operations if it has one of its own
 * @param nodeName the node's name, unique in the cluster; by default derived from its listen address
 * @param childStopTimeout how long a child may take to stop
 * @param admin the settings of the admin endpoint
 */
public record Configuration(
    ClusterOptions cluster,
    OwnershipOptions ownership,
    CallOptions calls,
    PlacementOptions placement,
    RebalanceOptions rebalance,
    SupervisionOptions supervision,
    Map<String, Optional<Duration>> supervisors,
    Optional<String> nodeName,
    Duration childStopTimeout,
    AdminOptions admin) {

  public Configuration {
    supervisors = Map.copyOf(supervisors);
  }

  /** The first port of the default range. */
  public static final int DEFAULT_PORT = 17800;

  /** How many ports the default range has. */
  public static final int DEFAULT_RANGE = 20;

  /** The settings of a node without any configuration: one cluster on this machine. */
  public static Configuration defaults() {
    LocalDiscovery local = new LocalDiscovery(DEFAULT_PORT, DEFAULT_RANGE);
    ClusterOptions cluster =
        new ClusterOptions(ClusterOptions.DEFAULT_NAME, local, 256, false, Duration.ofSeconds(30));
    return new Configuration(
        cluster,
        OwnershipOptions.defaults(),
        CallOptions.defaults(),
        PlacementOptions.defaults(),
        RebalanceOptions.defaults(),
        SupervisionOptions.defaults(),
        Map.of(),
        Optional.empty(),
        Duration.ofSeconds(10),
        AdminOptions.defaults());
  }

  public boolean hasDefaultClusterName() {
    return cluster.name().equals(ClusterOptions.DEFAULT_NAME);
  }

  /** These settings for a node of the given name. */
  public Configuration named(String name) {
    return copy(copy -> copy.nodeName = Optional.of(name));
  }

  /** These settings with other cluster options. */
  public Configuration in(ClusterOptions other) {
    return copy(copy -> copy.cluster = other);
  }

  /** These settings with other ownership options. */
  public Configuration with(OwnershipOptions other) {
    return copy(copy -> copy.ownership = other);
  }

  /** These settings with other call options. */
  public Configuration with(CallOptions other) {
    return copy(copy -> copy.calls = other);
  }

  /** These settings with other supervision options. */
  public Configuration with(SupervisionOptions other) {
    return copy(copy -> copy.supervision = other);
  }

  /** These settings with other admin options. */
  public Configuration with(AdminOptions other) {
    return copy(copy -> copy.admin = other);
  }

  private Configuration copy(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new Configuration(
        copy.cluster,
        copy.ownership,
        copy.calls,
        placement,
        rebalance,
        copy.supervision,
        supervisors,
        copy.nodeName,
        childStopTimeout,
        copy.admin);
  }

  /** The components that a copy may replace. */
  private final class Copy {
    ClusterOptions cluster = cluster();
    OwnershipOptions ownership = ownership();
    CallOptions calls = calls();
    SupervisionOptions supervision = supervision();
    Optional<String> nodeName = nodeName();
    AdminOptions admin = admin();
  }
}
