package io.supervised.engine.core;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.Fault;
import io.supervised.engine.core.Plan.Kind;
import io.supervised.engine.core.Plan.NetworkConditions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Generates the plans in which links between running nodes break, and stay broken until the faults end. */
final class LinkPlans {

  /** By then the cluster has formed. */
  static final int FIRST_FAULT = 1_500;

  static final int HEAL = 3_900;

  private LinkPlans() {}

  /** With {@link Family#UNLISTED_LINKS}, one or three hosts are listed. Otherwise all are, and the five oldest vote. */
  static Plan plan(long seed, Family family, SplittableRandom random) {
    boolean unlisted = family == Family.UNLISTED_LINKS;
    int hosts = 3 + random.nextInt(5);
    int listed = hosts > 4 && random.nextBoolean() ? 3 : 1;
    int quorum = unlisted ? listed : random.nextBoolean() ? hosts : hosts / 2 + 1;
    List<Integer> order = new ArrayList<>(IntStream.range(0, hosts).boxed().toList());
    Collections.shuffle(order, new Random(random.nextLong()));
    if (unlisted && listed == 1) {
      order.remove(
          /* element */ (Integer) 0); // without its only voter, no cluster can resolve anything
    }
    List<Fault> faults = random.nextInt(5) == 0 ? pauses(order, random) : cuts(order, random);
    return new Plan(
        seed,
        family,
        hosts,
        quorum,
        false,
        false,
        NetworkConditions.RELIABLE,
        Adversary.NONE,
        faults);
  }

  /** The first host loses one link, or in a larger cluster two. */
  private static List<Fault> cuts(List<Integer> hosts, SplittableRandom random) {
    int at = FIRST_FAULT + random.nextInt(100);
    List<Fault> faults = new ArrayList<>();
    int links = hosts.size() > 4 ? 1 + random.nextInt(2) : 1;
    for (int other = 1; other <= links; other++) {
      faults.add(new Fault(
          at,
          Kind.CUT_LINK,
          hosts.get(0),
          hosts.get(other),
          0,
          random.nextInt(SimulatedNetwork.WAYS_TO_CUT)));
    }
    return faults;
  }

  /** Nodes pause in turn, each for too short a time to be suspected. */
  private static List<Fault> pauses(List<Integer> hosts, SplittableRandom random) {
    List<Fault> faults = new ArrayList<>();
    int lease = (int) World.TIMING.lease();
    for (int at = FIRST_FAULT; at < HEAL - lease; at += lease + random.nextInt(lease)) {
      int host = hosts.get(random.nextInt(hosts.size()));
      faults.add(new Fault(at, Kind.PAUSE, host, 0, lease / 4 + random.nextInt(lease / 2), 0));
    }
    return faults;
  }
}
