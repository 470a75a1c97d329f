package io.supervised.faults;

import io.supervised.Durability;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.faults.check.evidence.SilenceLimit;
import io.supervised.faults.node.Children;
import io.supervised.faults.node.Counters;
import io.supervised.faults.node.Load;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What kind of cluster is started.
 *
 * @param effectMillis pause between two effects of a child; 0 for children that do nothing
 * @param counters the children with state besides
 * @param load what nodes do besides running children
 * @param heapMegabytes of each node
 * @param port first of the ports that nodes listen on
 * @param ownership the safety and speed of failover
 * @param stored whether nodes have a directory store
 * @param encrypted whether nodes have a secret
 * @param listed how many nodes are on the host list; 0 for all
 * @param replicas copies of each segment in a partitioned registry; 0 for a replicated one
 * @param calm how long nothing may move before the cluster counts as at rest
 * @param patience how long it may take to come to rest
 * @param silence how long a child may be silent while enough nodes run and hear each other
 * @param clocks the library that gives each node a clock of its own, if they need one
 * @param explained whether nodes have an admin endpoint, which is asked about faults
 * @param results folder for what the processes write
 */
record ClusterOptions(
    int nodes,
    int children,
    int effectMillis,
    Counters counters,
    Load load,
    int heapMegabytes,
    int port,
    OwnershipOptions ownership,
    boolean stored,
    boolean encrypted,
    int listed,
    int replicas,
    Duration calm,
    Duration patience,
    Duration silence,
    Optional<Path> clocks,
    boolean explained,
    Path results) {

  private static final int LEASE = 3000;
  private static final int LEAST_LEASE = 100;
  private static final int SPARE_PORTS = 3;

  private static final int LEAST_CALM = 2_000;

  /** One until the lease of a silent node expires, one until a returning node is a member, and one to spare. */
  private static final int LEASES_OF_SILENCE = 3;

  /** All children, of both kinds. */
  Set<String> names() {
    Set<String> names = new TreeSet<>(new Children(children).names());
    names.addAll(counters.names());
    return names;
  }

  /** The arguments that {@link #of} reads. */
  private static final Set<String> NAMES = Set.of(
      "nodes",
      "children",
      "effect",
      "counters",
      "call",
      "durability",
      "heap",
      "port",
      "lease",
      "takeover",
      "partition",
      "store",
      "encrypted",
      "listed",
      "replicas",
      "calm",
      "patience",
      "silence",
      "results");

  /** The arguments of a command that starts a cluster, and has some of its own. */
  static CommandLine read(String[] arguments, String... own) {
    Set<String> known = new TreeSet<>(NAMES);
    known.addAll(Set.of(own));
    return new CommandLine(arguments, known);
  }

  static ClusterOptions of(
      CommandLine line, int nodes, int children, int effectMillis, int counters) {
    int lease = line.number("lease", LEASE, LEAST_LEASE);
    int listed = line.number("listed", 0, 0);
    if (listed == 1) {
      throw new IllegalArgumentException("--listed is 1, but a host list needs two nodes");
    }
    return new ClusterOptions(
        nodes,
        line.number("children", children, 1),
        line.number("effect", effectMillis, 0),
        counters(line, counters),
        new Load(line.number("call", Load.USUAL.callMillis(), 1), 0, 0),
        line.number("heap", 96, 32),
        line.number("port", 19_200, 1024),
        ownership(line),
        line.choice("store", "directory", "memory").equals("directory"),
        line.yes("encrypted") || listed > 0,
        listed,
        line.number("replicas", 0, 0),
        Duration.ofMillis(line.number("calm", Math.max(LEAST_CALM, lease), 0)),
        Duration.ofMillis(line.number("patience", 60_000, 0)),
        Duration.ofMillis(line.number("silence", LEASES_OF_SILENCE * lease, 0)),
        Optional.empty(),
        false,
        Path.of(line.text("results", "target/faults")));
  }

  /** The numbers of the nodes on the host list. */
  IntStream hosts() {
    return IntStream.rangeClosed(1, listed == 0 ? nodes : Math.min(listed, nodes));
  }

  /** How many ports the nodes of one host have to choose from. */
  int ports() {
    return nodes + SPARE_PORTS;
  }

  /** The first port of the admin endpoints, behind those and the start gate: nodes of one host take one each. */
  int adminPort() {
    return port + ports() + 1;
  }

  /** The same with so many nodes. */
  ClusterOptions ofSize(int size) {
    return with(size, load, clocks, explained);
  }

  ClusterOptions withLoad(Load other) {
    return with(nodes, other, clocks, explained);
  }

  /** The same with a clock for each node, by that library. */
  ClusterOptions withClocks(Optional<Path> library) {
    return with(nodes, load, library, explained);
  }

  /** The same with nodes that can be asked about faults, or not. */
  ClusterOptions explained(boolean wanted) {
    return with(nodes, load, clocks, wanted);
  }

  private ClusterOptions with(int size, Load other, Optional<Path> library, boolean asked) {
    return new ClusterOptions(
        size,
        children,
        effectMillis,
        counters,
        other,
        heapMegabytes,
        port,
        ownership,
        stored,
        encrypted,
        listed,
        replicas,
        calm,
        patience,
        silence,
        library,
        asked,
        results);
  }

  /**
   * How long children may be silent.
   *
   * @param apart whether each node has a host of its own; nodes on one host see whether the others are dead
   */
  SilenceLimit silenceLimit(boolean apart) {
    Set<String> hosts = hosts().mapToObj(NodeCommand::name).collect(Collectors.toSet());
    return new SilenceLimit(
        silence,
        ownership.lease().dividedBy(2),
        apart ? (hosts.size() + 1) / 2 : 1,
        hosts,
        trustsRefusals(apart));
  }

  /** Whether a refused connection proves a death, as it always does for nodes that share a host. */
  boolean trustsRefusals(boolean apart) {
    return ownership.trustsRefusals() || !apart;
  }

  private static Counters counters(CommandLine line, int usual) {
    String durability = line.choice("durability", "each-call", "handoff", "every");
    return new Counters(
        line.number("counters", usual, 0),
        Durability.valueOf(durability.toUpperCase(Locale.ROOT).replace('-', '_')));
  }

  private static OwnershipOptions ownership(CommandLine line) {
    return new OwnershipOptions(
        Duration.ofMillis(line.number("lease", LEASE, LEAST_LEASE)),
        OptionalInt.empty(),
        line.choice("takeover", "strict", "fast").equals("fast"),
        line.choice("partition", "safe", "available").equals("available"),
        Optional.empty(),
        OwnershipOptions.DEFAULT_WAIT_FOR_SILENT,
        FormatGate.CURRENT);
  }
}
