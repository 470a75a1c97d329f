package io.supervised.engine.core;

import io.supervised.engine.core.Plan.Fault;
import io.supervised.engine.core.Plan.Kind;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.replica.WriteRule;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** L4, for {@link LinkPlans}: from three leases after the links break, the cluster serves without one node. Pauses evict no node. */
final class LinkInvariants {

  private static final int EVERY = 25;

  private final World world;
  private final List<Fault> cuts;
  private final Set<NodeId> founders = new TreeSet<>();
  private final Set<NodeId> resolved = new TreeSet<>();

  LinkInvariants(World world) {
    this.world = world;
    this.cuts = world.plan.faults().stream()
        .filter(fault -> fault.kind() == Kind.CUT_LINK)
        .toList();
  }

  /** Runs the world until the faults end. */
  void run() {
    world.run(LinkPlans.FIRST_FAULT - 1);
    require(world.living().stream().allMatch(SimulatedProcess::isLeased), "no cluster has formed");
    world.living().forEach(process -> founders.add(process.id()));
    long from = cuts.isEmpty() ? LinkPlans.HEAL : cuts.get(0).at() + 3 * World.TIMING.lease();
    for (long at = from; at <= LinkPlans.HEAL; at += EVERY) {
      world.run(at);
      check();
    }
  }

  private void check() {
    List<SimulatedProcess> members = world.living().stream()
        .filter(process -> process.state().status() == State.MemberStatus.MEMBER)
        .toList();
    Set<NodeId> ids = members.stream().map(SimulatedProcess::id).collect(Collectors.toSet());
    require(founders.containsAll(ids), "an evicted node has returned");
    require(ids.size() == founders.size() - Math.min(1, cuts.size()), "members are " + members);
    require(resolved.isEmpty() || resolved.equals(ids), "the members have changed again");
    resolved.addAll(ids);
    if (cuts.isEmpty()) {
      return;
    }
    for (Fault cut : cuts) {
      require(
          members.stream()
                  .filter(end -> end.host() == cut.host() || end.host() == cut.other())
                  .count()
              < 2,
          "both ends of " + cut + " are members");
    }
    for (SimulatedProcess process : world.living()) {
      boolean member = members.contains(process);
      require(
          member != process.isIsolated(),
          process + " must be in the grid exactly if it is a member");
      require(!member || process.isLeased(), process + " has no lease");
    }
    for (int segment = 0; segment < World.SEGMENTS; segment++) {
      int number = segment;
      require(
          members.stream().anyMatch(each -> WriteRule.mayWrite(each.stateNow(), number)),
          "no member can write " + World.segment(segment));
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new Violation("L4", otherwise);
    }
  }
}
