package io.supervised.engine.core;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The schedule derived from a seed: the cluster, the network conditions, and the faults with their times. Each seed enables
 * only some kinds of faults.
 */
record Plan(
    long seed,
    Family family,
    int hosts,
    int quorum,
    boolean tieBreaker,
    boolean strict,
    NetworkConditions conditions,
    Adversary adversary,
    List<Fault> faults) {

  /** Whether the host should hold no segment once the cluster has settled, if that is possible. */
  boolean isDrainedInTheEnd(int host) {
    return family == Family.DRAINS && ((seed >> host) & 1) == 1;
  }

  /** From this seed on, nodes report their links. Earlier seeds simulate the earlier formats, and keep their recorded meaning. */
  static final long FIRST_WITH_LINKS = 1_000_000_000;

  int formatLevel() {
    return family.cutsLinks() || seed >= FIRST_WITH_LINKS ? LinkWatcher.LEVEL : 1;
  }

  /** When the faults end, in milliseconds of the schedule. */
  static final int HEAL = 2_500;

  /** When this plan's faults end. Most schedules with membership changes are shorter, so that a campaign tries more of them. */
  int heal() {
    return switch (family) {
      case UNLISTED, RELISTING, DATABASE -> seed % 5 == 0 ? HEAL : 1_300;
      case CASCADE -> 6_000;
      case LINKS, UNLISTED_LINKS -> LinkPlans.HEAL;
      default -> HEAL;
    };
  }

  /** Percentages of lost, duplicated and delayed messages. One message type may have a higher loss. */
  record NetworkConditions(int lost, int duplicated, int slow, String starved, int starvedLost) {
    static final NetworkConditions RELIABLE = new NetworkConditions(0, 0, 0, "", 0);
  }

  /**
   * Injects a fault at a node just as it sends a message of a given type.
   *
   * @param bits of every injected fault, or 0 for random ones
   */
  record Adversary(Set<Kind> strikes, String onMessage, int percent, int maxStrikes, long bits) {
    static final Adversary NONE = new Adversary(Set.of(), "", 0, 0, 0);
  }

  /** The kinds of faults. */
  enum Kind {
    KILL,
    KILL_TWO,
    PAUSE,
    SUSPEND,
    SPLIT,
    MUTE,
    DEAF,
    ISOLATE,
    TANGLE,
    JOIN_UP,
    STOP,
    REHASH,
    CRASH_IN_STEP,
    LOSE_TIE_BREAKER,
    BOOT,
    DRAIN,
    RESUME,
    REBALANCE,
    KILL_ALL,
    /** The process dies, and its address neither answers nor refuses. */
    VANISH,
    /** The hosts in the fault's bits cannot reach the database. */
    LOSE_DATABASE,
    /** The link between two hosts breaks, in the way that the bits select: see {@link SimulatedNetwork#cutLink}. */
    CUT_LINK
  }

  /** Fault patterns that random schedules rarely produce, with random times and hosts. */
  enum Family {
    ANY,
    /** Several nodes join at once while the old ones stop, and messages are cut off between two rounds. */
    JOINERS,
    /** Clusters die and bootstrap again, while hosts pause and links fail. */
    FOUNDING,
    /** Halves of a cluster that have a tie-breaker. */
    TIES,
    /** Segments move constantly, and messages about them are lost. */
    MOVES,
    /** Nodes are drained, some permanently, and messages about it are lost. */
    DRAINS,
    /** Users start and stop names during faults of all kinds. */
    REGISTRY,
    /** The same, while all nodes but one crash and restart. */
    REFOUNDING,
    /** The same, just as that one returns from an eviction. */
    RETURNS,
    /** All nodes may crash, and each restores its data from its disk. */
    STORED,
    /** Every partition keeps running, and all must merge again. */
    AVAILABLE,
    /** Half as many pods as hosts. They restart at other addresses, which they discover one by one. */
    PODS,
    SWAYED_SURVIVOR,
    STRAGGLERS,
    /** Unlisted nodes come and go beside listed hosts. */
    UNLISTED,
    /** All listed hosts restart, and only unlisted nodes have the data. */
    SURVIVORS,
    /** An operator adds, removes and replaces listed hosts. */
    RELISTING,
    /** A request to join with a new host list arrives after its host has returned to the previous list. */
    LATE_LIST,
    /** Nodes come, go and vanish, and lose the database that arbitrates between them. */
    DATABASE,
    /** The cluster loses the database while a new node that cannot reach it tries to bootstrap. */
    CLAIMS,
    /** Nothing fails but the database. */
    OUTAGE,
    /** Hosts restart and minorities are cut off one after another, until only a new bootstrap restores the quorum. */
    CASCADE,
    /** Links between listed hosts break, or nodes only pause. */
    LINKS,
    /** The same with unlisted nodes, which do not vote. */
    UNLISTED_LINKS;

    boolean cutsLinks() {
      return this == LINKS || this == UNLISTED_LINKS;
    }

    boolean hasElasticList() {
      return this == UNLISTED
          || this == SURVIVORS
          || this == RELISTING
          || this == LATE_LIST
          || this == UNLISTED_LINKS;
    }

    boolean hasDatabase() {
      return this == DATABASE || this == CLAIMS || this == OUTAGE;
    }

    Script script() {
      return switch (this) {
        case SWAYED_SURVIVOR -> new Script.SwayedSurvivor();
        case STRAGGLERS -> new Script.Stragglers();
        case LATE_LIST -> new Script.LateList();
        default -> Script.NONE;
      };
    }
  }

  /**
   * One fault.
   *
   * @param bits a random number, for whatever the kind needs
   */
  record Fault(int at, Kind kind, int host, int other, int duration, long bits) {}

  static Plan of(long seed) {
    return PlanGenerator.plan(seed);
  }

  static Plan of(long seed, Family family) {
    return PlanGenerator.plan(seed, family);
  }

  /** Whether the host is to start with the others, or later by a fault of its own. */
  boolean startsWithOthers(int host) {
    return faults.stream().noneMatch(fault -> fault.kind() == Kind.BOOT && fault.host() == host);
  }

  /** The same plan with only these faults, as left by shrinking. */
  Plan keeping(int... indexes) {
    return with(IntStream.of(indexes).mapToObj(faults::get).toList());
  }

  Plan with(List<Fault> fewer) {
    return new Plan(seed, family, hosts, quorum, tieBreaker, strict, conditions, adversary, fewer);
  }

  /** The number of nodes at a time. */
  int nodes() {
    return family == Family.PODS ? hosts / 2 : hosts;
  }

  Plan with(NetworkConditions other) {
    return new Plan(seed, family, hosts, quorum, tieBreaker, strict, other, adversary, faults);
  }

  Plan with(Adversary other) {
    return new Plan(seed, family, hosts, quorum, tieBreaker, strict, conditions, other, faults);
  }

  /** The code that recreates this plan. */
  String asCode() {
    Plan original = of(seed, family);
    String kept = faults.stream()
        .map(fault -> Integer.toString(original.faults.indexOf(fault)))
        .collect(Collectors.joining(", "));
    return "Plan.of(" + seed + "L, Family." + family + ").keeping(" + kept + ")"
        + (conditions.equals(original.conditions) ? "" : ".with(NetworkConditions.RELIABLE)")
        + (adversary.equals(original.adversary) ? "" : ".with(Adversary.NONE)");
  }
}
