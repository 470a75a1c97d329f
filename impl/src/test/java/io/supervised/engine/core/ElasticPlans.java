package io.supervised.engine.core;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.Fault;
import io.supervised.engine.core.Plan.Kind;
import io.supervised.engine.core.Plan.Weather;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Plans with membership changes. With a host list, {@link Plan#quorum} is the number of hosts listed at first. */
final class ElasticPlans {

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

  private ElasticPlans() {}

  /** A plan of any family with membership changes. */
  static Plan plan(long seed) {
    int share = new SplittableRandom(seed).nextInt(50);
    if (share < 2) {
      return Plan.of(seed, share == 0 ? Family.SURVIVORS : Family.OUTAGE);
    }
    return Plan.of(
        seed, share < 12 ? Family.UNLISTED : share < 28 ? Family.RELISTING : Family.DATABASE);
  }

  static Plan plan(long seed, Family family, SplittableRandom random) {
    int listed = family == Family.RELISTING
        ? new int[] {2, 3, 3, 3, 4}[random.nextInt(5)]
        : 1 + random.nextInt(3);
    int hosts = switch (family) {
      case DATABASE -> 1 + random.nextInt(random.nextInt(8) == 0 ? 7 : 4);
      case OUTAGE -> 1 + random.nextInt(7);
      case RELISTING -> listed + 1;
      default -> listed + 1 + random.nextInt(2);
    };
    List<Fault> faults = switch (family) {
      case DATABASE -> database(random, hosts);
      case OUTAGE -> List.of(new Fault(700, Kind.LOSE_DATABASE, 0, 0, random.nextInt(4_000), -1));
      case SURVIVORS ->
        IntStream.range(0, listed)
            .mapToObj(host ->
                new Fault(1_500 + random.nextInt(50), Kind.KILL, host, 0, random.nextInt(200), 1))
            .toList();
      case RELISTING ->
        PlanGenerator.draw(random, hosts, OF_LISTS, 500 + random.nextInt(1_500), 10, 700, 700);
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
        fair ? Weather.FAIR : new Weather(random.nextInt(5), 5, random.nextInt(20), "", 0),
        fair ? Adversary.NONE : PlanGenerator.adversary(random),
        faults);
  }

  private static List<Fault> database(SplittableRandom random, int hosts) {
    List<Fault> faults = PlanGenerator.draw(
        random,
        hosts,
        OF_DATABASE,
        40 + random.nextInt(400),
        10,
        200 + random.nextInt(1_500),
        1_500);
    for (int host = 1; host < hosts; host++) {
      if (random.nextInt(3) == 0) {
        faults.add(new Fault(random.nextInt(1_500), Kind.BOOT, host, 0, 0, 0));
      }
    }
    if (random.nextInt(3) == 0) {
      // one side loses both the others and the database, often for about as long as its claims last
      int at = 200 + random.nextInt(400);
      long side = random.nextLong();
      faults.add(new Fault(at, Kind.SPLIT, 0, 0, 0, side));
      faults.add(new Fault(
          at,
          Kind.LOSE_DATABASE,
          0,
          0,
          SimulatedDatabase.TOLERANCE + random.nextInt(random.nextBoolean() ? 300 : 1_500),
          side));
    }
    return faults;
  }
}
