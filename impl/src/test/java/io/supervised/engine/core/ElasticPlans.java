package io.supervised.engine.core;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.Fault;
import io.supervised.engine.core.Plan.Kind;
import io.supervised.engine.core.Plan.NetworkConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Plans with membership changes. With a host list, {@link Plan#quorum} is the number of hosts listed at first. */
final class ElasticPlans {

  static final int LISTED_HOSTS_DIE = 1_200;

  private static final Kind[] OF_LISTS = {
    Kind.KILL,
    Kind.KILL_TWO,
    Kind.STOP,
    Kind.PAUSE,
    Kind.SUSPEND,
    Kind.SPLIT,
    Kind.SPLIT,
    Kind.ISOLATE,
    Kind.TANGLE,
    Kind.JOIN_UP,
    Kind.JOIN_UP
  };
  private static final Kind[] OF_DATABASE = {
    Kind.KILL,
    Kind.KILL_TWO,
    Kind.KILL_ALL,
    Kind.VANISH,
    Kind.STOP,
    Kind.PAUSE,
    Kind.SUSPEND,
    Kind.SPLIT,
    Kind.ISOLATE,
    Kind.DEAF,
    Kind.JOIN_UP,
    Kind.LOSE_DATABASE,
    Kind.LOSE_DATABASE
  };

  /** The percentile at which each family's share of a campaign begins. */
  private static final NavigableMap<Integer, Family> SHARES = new TreeMap<>(Map.of(
      0,
      Family.SURVIVORS,
      1,
      Family.OUTAGE,
      2,
      Family.CLAIMS,
      10,
      Family.UNLISTED,
      30,
      Family.RELISTING,
      60,
      Family.DATABASE));

  private ElasticPlans() {}

  /** A plan of any family with membership changes. */
  static Plan plan(long seed) {
    return Plan.of(
        seed, SHARES.floorEntry(new SplittableRandom(seed).nextInt(100)).getValue());
  }

  static Plan plan(long seed, Family family, SplittableRandom random) {
    int listed = family == Family.RELISTING
        ? new int[] {2, 3, 3, 3, 4}[random.nextInt(5)]
        : 1 + random.nextInt(3);
    int hosts = switch (family) {
      case DATABASE -> 1 + random.nextInt(random.nextInt(8) == 0 ? 7 : 4);
      case CLAIMS -> 2 + random.nextInt(2);
      case OUTAGE -> 1 + random.nextInt(7);
      case RELISTING -> listed + 1;
      default -> listed + 1 + random.nextInt(2);
    };
    List<Fault> faults = switch (family) {
      case DATABASE -> database(random, hosts);
      case CLAIMS -> claims(random, hosts);
      case OUTAGE -> List.of(new Fault(700, Kind.LOSE_DATABASE, 0, 0, random.nextInt(4_000), -1));
      case SURVIVORS ->
        IntStream.range(0, listed)
            .mapToObj(host -> new Fault(
                LISTED_HOSTS_DIE + random.nextInt(50), Kind.KILL, host, 0, random.nextInt(200), 1))
            .toList();
      case RELISTING ->
        PlanGenerator.draw(random, hosts, OF_LISTS, 450 + random.nextInt(800), 10, 500, 700);
      default ->
        PlanGenerator.draw(random, hosts, OF_LISTS, 40 + random.nextInt(600), 10, 400, 700);
    };
    boolean fair = family == Family.OUTAGE || family == Family.SURVIVORS || random.nextBoolean();
    return new Plan(
        seed,
        family,
        hosts,
        listed,
        family.hasDatabase(),
        family == Family.DATABASE && random.nextInt(16) == 0,
        fair
            ? NetworkConditions.RELIABLE
            : new NetworkConditions(random.nextInt(5), 5, random.nextInt(20), "", 0),
        fair ? Adversary.NONE : PlanGenerator.adversary(random),
        faults);
  }

  private static List<Fault> database(SplittableRandom random, int hosts) {
    List<Fault> faults = PlanGenerator.draw(
        random, hosts, OF_DATABASE, 40 + random.nextInt(400), 10, 200 + random.nextInt(600), 1_500);
    for (int host = 1; host < hosts; host++) {
      if (random.nextInt(3) == 0) {
        faults.add(new Fault(random.nextInt(1_200), Kind.BOOT, host, 0, 0, 0));
      }
    }
    return faults;
  }

  /** Host 0 restarts in isolation. If the others restart too, it last saw their addresses vacant. */
  private static List<Fault> claims(SplittableRandom random, int hosts) {
    int at = 300 + random.nextInt(100);
    List<Fault> faults = new ArrayList<>();
    boolean allRestart = random.nextInt(3) == 0;
    if (allRestart) {
      faults.add(new Fault(at - 100, Kind.STOP, 0, 0, 5, 0));
      faults.add(new Fault(at + 80, Kind.LOSE_DATABASE, 0, 0, 600, 1));
    } else {
      faults.add(new Fault(at, Kind.KILL, 0, 0, 5, 1));
    }
    for (int host = 1; allRestart && host < hosts; host++) {
      faults.add(new Fault(at, Kind.KILL, host, 0, 80 + random.nextInt(50), 1));
    }
    faults.add(new Fault(at + (allRestart ? 80 : 0), Kind.ISOLATE, 0, 0, 0, 0));
    faults.add(new Fault(
        at + random.nextInt(allRestart ? 1_200 : 600),
        Kind.LOSE_DATABASE,
        0,
        0,
        800 + random.nextInt(1_200),
        -2));
    return faults;
  }
}
