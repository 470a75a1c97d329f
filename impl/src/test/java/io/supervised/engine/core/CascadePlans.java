package io.supervised.engine.core;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.Fault;
import io.supervised.engine.core.Plan.Kind;
import io.supervised.engine.core.Plan.NetworkConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates the plans of {@link Family#CASCADE}. The last partition lasts long enough for a new bootstrap. */
final class CascadePlans {

  private CascadePlans() {}

  static Plan plan(long seed, SplittableRandom random) {
    int start = 1_500 + random.nextInt(800);
    boolean newcomers = hasNewcomers(seed);
    int hosts = !newcomers && random.nextInt(3) == 0 ? 5 : 3;
    return new Plan(
        seed,
        Family.CASCADE,
        hosts,
        hosts / 2 + 1,
        false,
        false,
        NetworkConditions.RELIABLE,
        Adversary.NONE,
        newcomers ? newcomers(start, random) : minorities(start, hosts, random));
  }

  private static boolean hasNewcomers(long seed) {
    return seed % 4 == 0;
  }

  /** The minimum delay of a data grid view, so that a newcomer can lose its membership before it has caught up. */
  static int viewDelay(Plan plan) {
    return plan.family() == Family.CASCADE && hasNewcomers(plan.seed()) ? 800 : 0;
  }

  /** Two of three hosts restart. One of them is cut off soon after it has joined, and then the host that has the data. */
  private static List<Fault> newcomers(int start, SplittableRandom random) {
    int evicting = start + 100 + random.nextInt(400);
    return List.of(
        new Fault(start, Kind.KILL_TWO, 0, 1, 0, 0),
        new Fault(evicting, Kind.ISOLATE, 0, 0, 0, 0),
        new Fault(evicting + 400 + random.nextInt(150), Kind.ISOLATE, 2, 0, 0, 0));
  }

  private static List<Fault> minorities(int start, int hosts, SplittableRandom random) {
    List<Fault> faults = new ArrayList<>();
    int at = start;
    for (int step = 2 + random.nextInt(2); step > 0; step--) {
      for (int restarts = random.nextInt(hosts); restarts > 0; restarts--) {
        faults.add(new Fault(at, Kind.KILL, random.nextInt(hosts), 0, 0, 0));
      }
      long minority = 0;
      for (int drawn = 0; drawn < hosts / 2; drawn++) {
        minority |= 1L << random.nextInt(hosts);
      }
      at += random.nextBoolean() ? 0 : random.nextInt(500);
      faults.add(new Fault(at, Kind.SPLIT, 0, 0, 0, minority));
      at += 300 + random.nextInt(500);
    }
    return faults;
  }
}
