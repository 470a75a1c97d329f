package io.supervised.engine.core;

import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.ClusterSettings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Configures each host's list, and changes the lists as the manual says: one restart at a time, while all nodes are members.
 * Sometimes it rolls a change back, or begins with the new host although the cluster must refuse that.
 */
final class ListOperator {

  private final World world;
  private final List<List<Integer>> configured;
  private final Deque<Restart> plan = new ArrayDeque<>();
  private List<Integer> target;
  private boolean mistaken;

  private record Restart(int host, List<Integer> list) {}

  ListOperator(World world) {
    this.world = world;
    this.target = IntStream.range(0, world.plan.quorum()).boxed().toList();
    this.configured = new ArrayList<>(Collections.nCopies(world.plan.hosts(), target));
    if (world.plan.family() == Plan.Family.RELISTING) {
      mistaken = target.size() == 3 && world.random.nextInt(10) == 0;
      if (mistaken) {
        configured.set(3, List.of(1, 2, 3));
        plan.add(new Restart(1, configured.get(3)));
      }
      world.after(400, this::proceed);
      world.after(world.plan.heal() + 500, this::recover);
    }
  }

  ClusterHosts hosts(int host) {
    List<Integer> list = configured.get(host);
    return new ClusterHosts(
        list.stream().map(World::address).toList(),
        list.size() / 2 + 1,
        world.bootstrapTimeout(),
        false,
        0);
  }

  String describe(int host) {
    List<Integer> list = configured.get(host);
    return list.contains(host)
        ? hosts(host)
            .describe(
                list.stream().map(each -> "h" + each + ":17800").collect(Collectors.joining(",")))
        : ClusterSettings.UNLISTED;
  }

  /** A cluster cannot guard against a wrong list that it has not seen, so faults wait until it has refused or admitted that. */
  boolean isMistaken() {
    return mistaken;
  }

  /** A refused node fails to start, and is started again. */
  void refused(int host) {
    if (mistaken) {
      Collections.fill(configured, target);
      restart(3, false);
      mistaken = false;
    }
    restart(host, false);
  }

  /** Kills the process of a host, and starts one with that list. */
  void relist(int host, List<Integer> list) {
    configured.set(host, list);
    restart(host, false);
  }

  private void proceed() {
    if (world.healed()) {
      return;
    }
    if (areAllMembers()) {
      if (plan.isEmpty() && mistaken) {
        mistaken = false;
        partition(configured.get(1));
        return;
      }
      if (plan.isEmpty()) {
        planChange();
      }
      Restart next = plan.remove();
      configured.set(next.host(), next.list());
      restart(next.host(), world.random.nextInt(4) > 0);
      if (world.random.nextInt(5) == 0) {
        partition(next.list());
      }
    }
    world.after(30, this::proceed);
  }

  /** Separates the nodes by their lists, which gives both lists their best chance to bootstrap. */
  private void partition(List<Integer> newest) {
    int at = (int) world.now() + world.random.nextInt(250);
    int crashes = world.random.nextInt(3);
    long side = 0;
    for (int host = 0; host < world.plan.hosts(); host++) {
      List<Integer> list = configured.get(host);
      if (list.contains(host) ? list.equals(newest) : world.random.nextBoolean()) {
        side |= 1L << host;
      } else if (crashes == 1) {
        world.faultInjector.schedule(new Plan.Fault(at, Plan.Kind.KILL, host, 0, 200, 1));
        at += 60;
      }
    }
    world.faultInjector.schedule(new Plan.Fault(at, Plan.Kind.SPLIT, 0, 0, 0, side));
    if (crashes == 2) {
      world.faultInjector.schedule(new Plan.Fault(at, Plan.Kind.KILL_ALL, 0, 0, 50, 0));
    }
  }

  private void planChange() {
    List<Integer> before = target;
    List<Integer> others = IntStream.range(0, world.plan.hosts())
        .filter(host -> !before.contains(host))
        .boxed()
        .toList();
    List<Integer> order = new ArrayList<>(before);
    Collections.shuffle(order, new Random(world.random.nextLong()));
    boolean adds = !others.isEmpty() && (before.size() <= 3 || world.random.nextBoolean());
    boolean removes = !adds || (before.size() >= 3 && world.random.nextBoolean());
    if (!adds && before.size() == 3) {
      plan.add(new Restart(order.get(0), before));
      return;
    }
    if (removes) {
      order.removeFirst();
    }
    List<Integer> common = List.copyOf(order);
    if (adds) {
      order.add(
          removes || before.size() == 2 ? order.size() : world.random.nextInt(order.size() + 1),
          others.get(0));
    }
    List<Integer> next = order.stream().sorted().toList();
    if (world.random.nextInt(6) == 0) {
      plan.add(new Restart(common.get(0), next));
      plan.add(new Restart(common.get(0), before));
      return;
    }
    target = next;
    Stream.of(order, before, others)
        .flatMap(List::stream)
        .distinct()
        .forEach(host -> plan.add(new Restart(host, next)));
  }

  private boolean areAllMembers() {
    List<SimulatedProcess> living = world.living();
    return living.size() == world.plan.hosts()
        && living.stream()
            .allMatch(process -> process.isLeased()
                && !process.isPaused()
                && !process.state().heldSegments().leaving()
                && process.state().isIn(living.get(0).state().base()));
  }

  private void restart(int host, boolean graceful) {
    SimulatedProcess old = world.processes[host];
    if (graceful) {
      world.stop(host);
    } else {
      world.kill(host, "it is reconfigured");
    }
    bootAfter(old, host);
  }

  private void bootAfter(@Nullable SimulatedProcess old, int host) {
    world.after(20, () -> {
      if (old != null && old.isAlive()) {
        bootAfter(old, host);
      } else {
        world.boot(host);
      }
    });
  }

  /** A cluster that goes down in the middle of a change may have too few holders of either list. */
  private void recover() {
    boolean canBootstrap = configured.stream()
        .anyMatch(list ->
            list.stream().filter(host -> configured.get(host).equals(list)).count()
                > list.size() / 2);
    if (!canBootstrap) {
      Collections.fill(configured, target);
      IntStream.range(0, world.plan.hosts()).forEach(host -> restart(host, false));
    }
  }
}
