package io.supervised.engine.core;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.Fault;
import io.supervised.engine.core.Plan.Kind;
import io.supervised.engine.core.Plan.NetworkConditions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Derives a plan from a seed, deterministically. */
final class PlanGenerator {

  private static final String[] MESSAGES = {
    "Prepare",
    "Promise",
    "Accept",
    "Accepted",
    "Commit",
    "Grant",
    "Move",
    "Release",
    "Report",
    "Renewed",
    "Held",
    "Leaving"
  };

  private PlanGenerator() {}

  static Plan plan(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return switch (random.nextInt(16)) {
      case 0 -> plan(seed, Family.JOINERS);
      case 1 -> plan(seed, Family.FOUNDING);
      case 2 -> plan(seed, Family.MOVES);
      case 3 -> plan(seed, Family.TIES);
      case 5 -> plan(seed, Family.REGISTRY);
      case 6 -> plan(seed, Family.REFOUNDING);
      case 7 -> plan(seed, Family.AVAILABLE);
      case 8 -> plan(seed, Family.DRAINS);
      case 9 -> plan(seed, Family.PODS);
      case 4 -> plan(seed, random.nextBoolean() ? Family.SWAYED_SURVIVOR : Family.STRAGGLERS);
      default -> plan(seed, Family.ANY);
    };
  }

  static Plan plan(long seed, Family family) {
    SplittableRandom random = new SplittableRandom(~seed);
    return switch (family) {
      case ANY, REGISTRY, AVAILABLE -> any(seed, family, random);
      case JOINERS -> joiners(seed, random);
      case FOUNDING -> founding(seed, random);
      case REFOUNDING -> refounding(seed, random);
      case RETURNS -> returns(seed, random);
      case CASCADE -> CascadePlans.plan(seed, random);
      case LINKS, UNLISTED_LINKS -> LinkPlans.plan(seed, family, random);
      case STORED -> stored(seed, random);
      case UNLISTED, SURVIVORS, RELISTING, DATABASE, CLAIMS, OUTAGE ->
        ElasticPlans.plan(seed, family, random);
      case LATE_LIST ->
        new Plan(
            seed,
            family,
            4,
            3,
            false,
            false,
            NetworkConditions.RELIABLE,
            Adversary.NONE,
            List.of());
      case TIES -> ties(seed, random);
      case PODS -> pods(seed, random);
      case MOVES -> moves(seed, random);
      case DRAINS -> drains(seed, random);
      case SWAYED_SURVIVOR, STRAGGLERS -> leaveDuringJoins(seed, family, random);
    };
  }

  private static Plan joiners(long seed, SplittableRandom random) {
    int hosts = 5 + random.nextInt(2);
    int old = 2 + random.nextInt(2);
    int joining = 400 + random.nextInt(200);
    int apart = 1 + random.nextInt(60);
    List<Fault> faults = new ArrayList<>();
    for (int host = old; host < hosts; host++) {
      faults.add(new Fault(joining + random.nextInt(apart), Kind.BOOT, host, 0, 0, 0));
    }
    Kind[] ends = {Kind.STOP, Kind.KILL, Kind.KILL, Kind.PAUSE};
    for (int end = 1 + random.nextInt(3); end > 0; end--) {
      int length = 400 + random.nextInt(800);
      Kind kind = ends[random.nextInt(ends.length)];
      int at = joining + random.nextInt(kind == Kind.STOP ? 80 : 250);
      faults.add(new Fault(at, kind, random.nextInt(old), 0, length, 0));
    }
    long oldOnes = (1L << old) - 1;
    long allButOne = oldOnes & ~(1L << random.nextInt(old));
    long mask = random.nextBoolean() ? oldOnes : allButOne;
    if (random.nextBoolean()) {
      faults.add(new Fault(joining + 60 + random.nextInt(200), Kind.SPLIT, 0, 0, 0, mask));
    }
    faults.add(new Fault(joining + 700 + random.nextInt(900), Kind.JOIN_UP, 0, 0, 0, 0));
    faults.sort(Comparator.comparingInt(Fault::at));
    Kind[] cuts = {Kind.DEAF, Kind.ISOLATE, Kind.SPLIT, Kind.MUTE, Kind.PAUSE};
    String[] rounds = {"Prepare", "Promise", "Accept", "Accepted", "Commit"};
    Adversary adversary = new Adversary(
        EnumSet.of(cuts[random.nextInt(cuts.length)]),
        rounds[random.nextInt(rounds.length)],
        20 + random.nextInt(80),
        1 + random.nextInt(3),
        mask);
    return new Plan(
        seed,
        Family.JOINERS,
        hosts,
        random.nextInt(4) == 0 ? hosts / 2 + 1 : hosts,
        false,
        false,
        NetworkConditions.RELIABLE,
        adversary,
        faults);
  }

  /** One of three nodes leaves while others join. */
  private static Plan leaveDuringJoins(long seed, Family family, SplittableRandom random) {
    List<Fault> faults = new ArrayList<>();
    int joining = 400 + random.nextInt(50);
    for (int host = 3; host < 6; host++) {
      faults.add(new Fault(joining, Kind.BOOT, host, 0, 0, 0));
    }
    faults.add(new Fault(joining + random.nextInt(80), Kind.STOP, random.nextInt(3), 0, 5_000, 0));
    faults.sort(Comparator.comparingInt(Fault::at));
    return new Plan(
        seed, family, 6, 6, false, false, NetworkConditions.RELIABLE, Adversary.NONE, faults);
  }

  /** Faults from {@code first} on, each at least {@code gap} after the one before and up to {@code spread} later still. */
  static List<Fault> draw(
      SplittableRandom random,
      int hosts,
      Kind[] kinds,
      int first,
      int gap,
      int spread,
      int longest) {
    List<Fault> faults = new ArrayList<>();
    for (int at = first; at < Plan.HEAL; at += gap + random.nextInt(spread)) {
      faults.add(draw(random, hosts, kinds[random.nextInt(kinds.length)], at, longest));
    }
    return faults;
  }

  private static Fault draw(SplittableRandom random, int hosts, Kind kind, int at, int longest) {
    return new Fault(
        at,
        kind,
        random.nextInt(hosts),
        random.nextInt(hosts),
        random.nextInt(longest),
        random.nextLong());
  }

  private static Plan ties(long seed, SplittableRandom random) {
    int hosts = 2 + 2 * random.nextInt(2);
    Kind[] kinds = {
      Kind.SPLIT,
      Kind.SPLIT,
      Kind.ISOLATE,
      Kind.KILL,
      Kind.KILL_TWO,
      Kind.PAUSE,
      Kind.JOIN_UP,
      Kind.LOSE_TIE_BREAKER,
      Kind.MUTE
    };
    List<Fault> faults = draw(random, hosts, kinds, 300, 20, 400, 900);
    return new Plan(
        seed,
        Family.TIES,
        hosts,
        hosts,
        true,
        false,
        NetworkConditions.RELIABLE,
        adversary(random),
        faults);
  }

  private static Plan pods(long seed, SplittableRandom random) {
    int quorum = random.nextInt(8) == 0 ? 4 : 2; // with 7 voters, or with 3
    int hosts = 2 * (2 * quorum - 1);
    Kind[] kinds = {
      Kind.KILL,
      Kind.KILL,
      Kind.KILL_TWO,
      Kind.STOP,
      Kind.PAUSE,
      Kind.SUSPEND,
      Kind.SPLIT,
      Kind.ISOLATE,
      Kind.JOIN_UP,
      Kind.JOIN_UP
    };
    List<Fault> faults = draw(random, hosts, kinds, 40, 10, 250, 700);
    return new Plan(
        seed,
        Family.PODS,
        hosts,
        quorum,
        false,
        false,
        new NetworkConditions(random.nextInt(5), 0, random.nextInt(30), "", 0),
        adversary(random),
        faults);
  }

  private static Plan founding(long seed, SplittableRandom random) {
    int hosts = 2 + random.nextInt(3);
    Kind[] kinds = {
      Kind.KILL,
      Kind.KILL,
      Kind.KILL_TWO,
      Kind.SUSPEND,
      Kind.PAUSE,
      Kind.SPLIT,
      Kind.MUTE,
      Kind.DEAF,
      Kind.ISOLATE,
      Kind.JOIN_UP,
      Kind.JOIN_UP
    };
    List<Fault> faults = draw(random, hosts, kinds, 40, 10, 150, 700);
    return new Plan(
        seed,
        Family.FOUNDING,
        hosts,
        random.nextBoolean() ? hosts : hosts / 2 + 1,
        false,
        false,
        new NetworkConditions(random.nextInt(5), 0, random.nextInt(30), "", 0),
        Adversary.NONE,
        faults);
  }

  /** At most one host is cut off, and all others crash and restart meanwhile. */
  private static Plan refounding(long seed, SplittableRandom random) {
    int hosts = 3 + random.nextInt(2);
    List<Fault> faults = new ArrayList<>();
    for (int at = 400 + random.nextInt(400); at < Plan.HEAL; at += 900 + random.nextInt(900)) {
      int survivor = random.nextInt(hosts);
      int length = 300 + random.nextInt(900);
      if (random.nextInt(4) > 0) {
        faults.add(new Fault(at, Kind.ISOLATE, survivor, 0, 0, 0));
        faults.add(new Fault(at + length, Kind.JOIN_UP, 0, 0, 0, 0));
      }
      for (int host = 0; host < hosts; host++) {
        if (host != survivor) {
          int dies = at + random.nextInt(length);
          faults.add(new Fault(dies, Kind.KILL, host, 0, random.nextInt(200), random.nextInt(2)));
        }
      }
    }
    faults.sort(Comparator.comparingInt(Fault::at));
    return new Plan(
        seed,
        Family.REFOUNDING,
        hosts,
        hosts / 2 + 1,
        false,
        false,
        NetworkConditions.RELIABLE,
        Adversary.NONE,
        faults);
  }

  /** One of three hosts is cut off until it is evicted, and the others crash while it receives their entries. */
  private static Plan returns(long seed, SplittableRandom random) {
    int hosts = 3;
    int survivor = random.nextInt(hosts);
    int cut = 600 + random.nextInt(300);
    int returned = cut + 500 + random.nextInt(300);
    int crash = returned + random.nextInt(300);
    List<Fault> faults = new ArrayList<>(List.of(
        new Fault(cut, Kind.ISOLATE, survivor, 0, 0, 0),
        new Fault(returned, Kind.JOIN_UP, 0, 0, 0, 0)));
    for (int host = 0; host < hosts; host++) {
      if (host != survivor) {
        faults.add(new Fault(crash, Kind.KILL, host, 0, random.nextInt(200), random.nextInt(2)));
      }
    }
    return new Plan(
        seed,
        Family.RETURNS,
        hosts,
        hosts / 2 + 1,
        false,
        false,
        NetworkConditions.RELIABLE,
        Adversary.NONE,
        faults);
  }

  /** All hosts die, some of them earlier, and some come back much later. */
  private static Plan stored(long seed, SplittableRandom random) {
    int hosts = 3 + random.nextInt(3);
    Kind[] others = {Kind.KILL, Kind.KILL_TWO, Kind.ISOLATE, Kind.JOIN_UP, Kind.PAUSE, Kind.STOP};
    List<Fault> faults = draw(random, hosts, others, 300, 100, 600, 700);
    for (int at = 500 + random.nextInt(400); at < Plan.HEAL; at += 700 + random.nextInt(700)) {
      for (int host = 0; host < hosts; host++) {
        int dies = at + random.nextInt(random.nextBoolean() ? 5 : 300);
        faults.add(new Fault(dies, Kind.KILL, host, 0, random.nextInt(600), random.nextInt(2)));
      }
    }
    faults.sort(Comparator.comparingInt(Fault::at));
    return new Plan(
        seed,
        Family.STORED,
        hosts,
        hosts / 2 + 1,
        false,
        false,
        NetworkConditions.RELIABLE,
        Adversary.NONE,
        faults);
  }

  private static Plan moves(long seed, SplittableRandom random) {
    int hosts = 2 + random.nextInt(3);
    Kind[] kinds = {Kind.REHASH, Kind.REHASH, Kind.REHASH, Kind.KILL, Kind.STOP, Kind.PAUSE};
    List<Fault> faults = draw(random, hosts, kinds, 300, 10, 120, 300);
    String[] messageTypes = {"Release", "Grant", "Move", "Held", "Report"};
    return new Plan(
        seed,
        Family.MOVES,
        hosts,
        hosts,
        false,
        false,
        new NetworkConditions(
            0,
            20,
            random.nextInt(20),
            messageTypes[random.nextInt(messageTypes.length)],
            20 + random.nextInt(60)),
        Adversary.NONE,
        faults);
  }

  private static Plan drains(long seed, SplittableRandom random) {
    int hosts = 2 + random.nextInt(3);
    Kind[] kinds = {
      Kind.DRAIN,
      Kind.DRAIN,
      Kind.DRAIN,
      Kind.RESUME,
      Kind.REBALANCE,
      Kind.REHASH,
      Kind.KILL,
      Kind.STOP,
      Kind.PAUSE,
      Kind.SPLIT,
      Kind.JOIN_UP
    };
    List<Fault> faults = draw(random, hosts, kinds, 300, 10, 150, 500);
    String[] messageTypes = {"Drain", "Drain", "Release", "Grant", "Move", "Held", "Report"};
    return new Plan(
        seed,
        Family.DRAINS,
        hosts,
        hosts,
        false,
        false,
        new NetworkConditions(
            0,
            20,
            random.nextInt(20),
            messageTypes[random.nextInt(messageTypes.length)],
            20 + random.nextInt(60)),
        Adversary.NONE,
        faults);
  }

  private static Plan any(long seed, Family family, SplittableRandom random) {
    int hosts = 2 + random.nextInt(4);
    int quorum = random.nextBoolean() ? hosts : hosts / 2 + 1;
    boolean tieBreaker = hosts % 2 == 0 && random.nextInt(4) == 0;
    boolean strict = random.nextInt(16) == 0;
    NetworkConditions conditions = new NetworkConditions(
        random.nextBoolean() ? random.nextInt(12) : 0,
        random.nextBoolean() ? 20 : 0,
        random.nextBoolean() ? random.nextInt(10) : 0,
        MESSAGES[random.nextInt(MESSAGES.length)],
        random.nextInt(4) == 0 ? 30 + random.nextInt(70) : 0);
    Set<Kind> kinds = EnumSet.noneOf(Kind.class);
    for (Kind kind : EnumSet.range(Kind.KILL, Kind.LOSE_TIE_BREAKER)) {
      if (random.nextInt(3) == 0) {
        kinds.add(kind);
      }
    }
    if (kinds.isEmpty()) {
      kinds.add(Kind.KILL);
    }
    return new Plan(
        seed,
        family,
        hosts,
        quorum,
        tieBreaker,
        strict,
        conditions,
        adversary(random),
        faults(random, hosts, List.copyOf(kinds)));
  }

  static Adversary adversary(SplittableRandom random) {
    if (random.nextInt(3) > 0) {
      return Adversary.NONE;
    }
    Kind[] strikes = {Kind.KILL, Kind.PAUSE, Kind.MUTE, Kind.SPLIT, Kind.ISOLATE, Kind.STOP};
    Kind first = strikes[random.nextInt(strikes.length)];
    Set<Kind> chosen = EnumSet.of(first, strikes[random.nextInt(strikes.length)]);
    return new Adversary(
        chosen,
        MESSAGES[random.nextInt(MESSAGES.length)],
        3 + random.nextInt(60),
        1 + random.nextInt(8),
        0);
  }

  private static List<Fault> faults(SplittableRandom random, int hosts, List<Kind> kinds) {
    List<Fault> faults = new ArrayList<>();
    int pace = 40 + random.nextInt(300);
    for (int at = 300 + random.nextInt(300); at < Plan.HEAL; at += 10 + random.nextInt(pace)) {
      faults.add(draw(random, hosts, kinds.get(random.nextInt(kinds.size())), at, 900));
      if (random.nextInt(4) == 0) {
        faults.add(new Fault(at + random.nextInt(400), Kind.JOIN_UP, 0, 0, 0, 0));
      }
    }
    faults.sort(Comparator.comparingInt(Fault::at));
    return faults;
  }
}
