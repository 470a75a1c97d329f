package io.supervised.faults;

import io.supervised.faults.network.Abilities;
import io.supervised.faults.schedule.FaultKind;
import io.supervised.faults.schedule.ScheduleOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a campaign does.
 *
 * @param cluster with the most nodes that may be drawn
 * @param nodes of which each schedule draws a number
 * @param mode whether nodes get network namespaces
 * @param faults of which each schedule draws a number
 * @param kinds of faults that are wanted, whether or not they are possible
 * @param gap the longest time between the beginnings of two faults
 * @param roundTrip how long packets take from node to node and back, beyond what they take anyway
 * @param keep whether the files of green schedules are kept too
 */
record CampaignOptions(
    ClusterOptions cluster,
    Range nodes,
    Mode mode,
    long firstSeed,
    long lastSeed,
    Range faults,
    Set<FaultKind> kinds,
    Duration gap,
    Duration roundTrip,
    boolean keep) {

  /** What the network between nodes is. */
  enum Mode {
    /** Namespaces where that is possible. */
    AUTO,
    NAMESPACES,
    PROCESSES
  }

  /** How the arguments are written, with the usual values. */
  static final String USAGE = """
      --seeds=1-10       schedules to run, one for each seed
      --faults=6         faults in each schedule; 1-10 draws their number
      --kinds=all        or some of: %s
      --kinds=all,machine   also, or some of: %s
      --kinds=link       cuts of single links, which are not among all
      --kinds=relapse    long partitions with brief pauses, which are not among all either
      --faketime=/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1   if it is elsewhere; for wrong-clock
      --mode=auto        namespaces: fail where they are impossible; processes: the loopback alone
      --nodes=3          2-7 draws their number
      --children=30 --effect=20 (ms between effects of a child) --heap=96 (MB) --port=19200
      --counters=4       children with state, which each node increments; 0 for none
      --call=40          ms between two calls of a node to a counter
      --durability=each-call   or handoff, every: when they keep it
      --lease=3000       ms, of the nodes; pauses and cuts are chosen around it
      --takeover=strict  or fast       --partition=safe   or available: as the settings of a node; the loopback is always fast
      --store=directory  or memory, where a loss that the nodes report is accepted after the last fault
      --encrypted        nodes have a secret
      --listed=0         only the first so many nodes are on the host list and vote; 0 for all; implies --encrypted
      --replicas=0       copies of each segment with supervised.registry=distributed; 0 for the replicated registry
      --round-trip=0     ms, from node to node and back; beyond 0 it takes the packages vde-switch and vde-wirefilter
      --gap=4000         ms; the longest time between two faults
      --calm=3000        ms; for so long nothing may move at the end; usually a lease, and 2000 at least
      --patience=60000   ms; how long the cluster may take to come to rest
      --silence=9000     ms; the maximum downtime of a child while enough nodes run and reach each other; usually 3 leases
      --explain=yes      or no: whether a node is asked afterwards why children did not run; takes about a second for each fault
      --results=target/faults   --keep (files of green schedules too)
      """.formatted(labels(FaultKind.ALL), labels(FaultKind.MACHINE));

  static CampaignOptions parse(String... arguments) {
    CommandLine line = ClusterOptions.read(
        arguments,
        "seeds",
        "faults",
        "kinds",
        "faketime",
        "mode",
        "gap",
        "round-trip",
        "explain",
        "keep");
    String[] seeds = line.text("seeds", "1-10").split("-", 2);
    Set<FaultKind> kinds = kinds(line.text("kinds", "all"));
    Range nodes = line.range("nodes", 3, 1);
    return new CampaignOptions(
        ClusterOptions.of(line, nodes.most(), 30, 20, 4)
            .withClocks(clocks(line, kinds))
            .explained(line.choice("explain", "yes", "no").equals("yes")),
        nodes,
        Mode.valueOf(line.text("mode", "auto").toUpperCase(Locale.ROOT)),
        Long.parseLong(seeds[0]),
        Long.parseLong(seeds[seeds.length - 1]),
        line.range("faults", 6, 0),
        kinds,
        Duration.ofMillis(line.number("gap", 4000, 0)),
        Duration.ofMillis(line.number("round-trip", 0, 0)),
        line.yes("keep"));
  }

  /** The options of one schedule, with nothing left to draw but its faults. */
  CampaignOptions of(long seed) {
    SplittableRandom random = new SplittableRandom(~seed); // the seed itself draws the faults
    int size = nodes.draw(random);
    int count = faults.draw(random);
    return new CampaignOptions(
        cluster.ofSize(size),
        new Range(size, size),
        mode,
        seed,
        seed,
        new Range(count, count),
        kinds,
        gap,
        roundTrip,
        keep);
  }

  /** The faults that are both wanted and possible. */
  ScheduleOptions schedules(Abilities abilities) {
    boolean cuts = mode != Mode.PROCESSES && abilities.namespaces();
    Set<FaultKind> possible = kinds.stream()
        .filter(kind -> kind.isPossible(
            cluster.nodes(), cuts, cuts && abilities.loss(), cluster.clocks().isPresent()))
        .collect(Collectors.toCollection(TreeSet::new));
    return new ScheduleOptions(
        cluster.nodes(),
        cluster.port(),
        faults.most(),
        possible,
        cluster.ownership().lease(),
        gap);
  }

  /** Whether clocks are to be set, and can't be. */
  boolean lacksClocks() {
    return kinds.contains(FaultKind.WRONG_CLOCK) && cluster.clocks().isEmpty();
  }

  static String labels(Set<FaultKind> kinds) {
    return kinds.stream().sorted().map(FaultKind::label).collect(Collectors.joining(","));
  }

  private static Set<FaultKind> kinds(String labels) {
    return Arrays.stream(labels.split(",", -1))
        .flatMap(label -> switch (label) {
          case "all" -> FaultKind.ALL.stream();
          case "machine" -> FaultKind.MACHINE.stream();
          default -> Stream.of(FaultKind.of(label));
        })
        .collect(Collectors.toSet());
  }

  /** Nodes have the machine's clock, unless it is to be wrong. */
  private static Optional<Path> clocks(CommandLine line, Set<FaultKind> kinds) {
    return kinds.contains(FaultKind.WRONG_CLOCK)
        ? Optional.of(line.text("faketime", ""))
            .filter(path -> !path.isEmpty())
            .map(Path::of)
            .or(NodeClocks::installed)
        : Optional.empty();
  }

  @Override
  public String toString() {
    return String.format(
        "%s nodes, %d children, %d counters %s, seeds %d to %d, %s faults each of %s, lease %d ms,"
            + " partition %s, %s, %s, round trip %d ms, results in %s",
        nodes,
        cluster.children(),
        cluster.counters().count(),
        cluster.counters().durability(),
        firstSeed,
        lastSeed,
        faults,
        labels(kinds),
        cluster.ownership().lease().toMillis(),
        cluster.ownership().available() ? "available" : "safe",
        (cluster.stored() ? "directory store, " : "no store, ")
            + (cluster.encrypted() ? "encrypted" : "not encrypted")
            + (cluster.listed() == 0 ? "" : ", " + cluster.listed() + " listed"),
        cluster.replicas() == 0 ? "replicated" : cluster.replicas() + " replicas",
        roundTrip.toMillis(),
        cluster.results().toAbsolutePath());
  }
}
