package io.supervised.faults.node;

import io.supervised.Durability;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.faults.history.Life;
import io.supervised.faults.overlap.OverlapDetector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Set;

/**
 * The command-line settings of a node's process.
 *
 * @param cluster the cluster's name
 * @param life who it is
 * @param folder for the histories of all processes
 * @param address what it listens on
 * @param peers the addresses of all nodes, its own among them
 * @param port the first of its ports
 * @param portRange how many there are
 * @param children how many all nodes share
 * @param effectMillis pause between two effects of a child; 0 for children that do nothing
 * @param counters those that have state besides
 * @param load what the node does besides
 * @param ownership the safety and speed of failover
 * @param stored whether nodes have a directory store
 * @param encrypted whether nodes have a secret
 * @param replicas copies of each segment in a partitioned registry; 0 for a replicated one
 * @param adminPort the first port of the admin endpoints; 0 for none
 */
public record NodeSettings(
    String cluster,
    Life life,
    Path folder,
    String address,
    List<String> peers,
    int port,
    int portRange,
    int children,
    int effectMillis,
    Counters counters,
    Load load,
    OwnershipOptions ownership,
    boolean stored,
    boolean encrypted,
    int replicas,
    int adminPort) {

  private static final String PREFIX = "faults.";

  /** The options of a JVM that make {@link #of} read the same again. */
  public List<String> options() {
    return List.of(
        option("cluster", cluster),
        option("node", life.node()),
        option("incarnation", life.incarnation()),
        option("folder", folder.toString()),
        option("address", address),
        option("peers", String.join(",", peers)),
        option("port", Integer.toString(port)),
        option("port-range", Integer.toString(portRange)),
        option("children", Integer.toString(children)),
        option("effect", Integer.toString(effectMillis)),
        option("counters", Integer.toString(counters.count())),
        option("durability", counters.durability().name()),
        option("call", Integer.toString(load.callMillis())),
        option("unrest", Integer.toString(load.unrestMillis())),
        option("usage", Integer.toString(load.usageMillis())),
        option("lease", Long.toString(ownership.lease().toMillis())),
        option("fast", Boolean.toString(ownership.trustsRefusals())),
        option("available", Boolean.toString(ownership.available())),
        option("stored", Boolean.toString(stored)),
        option("encrypted", Boolean.toString(encrypted)),
        option("replicas", Integer.toString(replicas)),
        option("admin-port", Integer.toString(adminPort)));
  }

  static NodeSettings of(Properties properties) {
    return new NodeSettings(
        text(properties, "cluster"),
        new Life(text(properties, "node"), text(properties, "incarnation")),
        Path.of(text(properties, "folder")),
        text(properties, "address"),
        List.of(text(properties, "peers").split(",", -1)),
        number(properties, "port"),
        number(properties, "port-range"),
        number(properties, "children"),
        number(properties, "effect"),
        counters(properties),
        new Load(
            number(properties, "call"), number(properties, "unrest"), number(properties, "usage")),
        ownership(properties),
        Boolean.parseBoolean(text(properties, "stored")),
        Boolean.parseBoolean(text(properties, "encrypted")),
        number(properties, "replicas"),
        number(properties, "admin-port"));
  }

  private static Counters counters(Properties properties) {
    return new Counters(
        number(properties, "counters"), Durability.valueOf(text(properties, "durability")));
  }

  private static OwnershipOptions ownership(Properties properties) {
    return new OwnershipOptions(
        Duration.ofMillis(number(properties, "lease")),
        OptionalInt.empty(),
        Boolean.parseBoolean(text(properties, "fast")),
        Boolean.parseBoolean(text(properties, "available")),
        Optional.empty(),
        OwnershipOptions.DEFAULT_WAIT_FOR_SILENT,
        FormatGate.CURRENT);
  }

  /** How nodes find each other: at their addresses, or if that is one for all, by their ports. */
  Discovery discovery() {
    List<NodePorts> places =
        peers.stream().map(peer -> new NodePorts(peer, port)).toList();
    return Set.copyOf(peers).size() > 1
        ? new HostsDiscovery(new NodePorts(address, port), places)
        : new LocalDiscovery(port, portRange);
  }

  /** The directory of the store: one for each host. */
  Path storeDirectory() {
    return folder.resolve("store-" + address);
  }

  /** How many children all nodes share, of both kinds. */
  int allChildren() {
    return children + counters.count();
  }

  /** The file of the overlap detector. */
  Path detectorFile() {
    return folder.resolve(OverlapDetector.FILE_NAME);
  }

  private static String option(String key, String value) {
    return "-D" + PREFIX + key + "=" + value;
  }

  private static String text(Properties properties, String key) {
    String value = properties.getProperty(PREFIX + key);
    if (value == null) {
      throw new IllegalArgumentException("-D" + PREFIX + key + " is missing");
    }
    return value;
  }

  private static int number(Properties properties, String key) {
    return Integer.parseInt(text(properties, key));
  }
}
