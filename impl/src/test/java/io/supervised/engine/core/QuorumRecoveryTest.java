package io.supervised.engine.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.NetworkConditions;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery after successive failures have cost a cluster its quorum. The nodes would wait for unreachable hosts forever. */
class QuorumRecoveryTest {

  private static final long LEASE = World.TIMING.lease();

  @Test
  void a_quorum_of_survivors_bootstraps_without_the_unreachable_host() {
    World world = cluster(0, 3);
    isolate(world, 1);
    pass(world, 3 * LEASE);
    assertThat(process(world, 0).state().members()).hasSize(2);

    isolate(world, 2);
    pass(world, 8 * LEASE);

    assertThat(leased(world)).containsExactly(0, 1);
    world.heal();
    pass(world, 8 * LEASE);
    world.checkData();
  }

  @Test
  void one_survivor_and_a_restarted_node_wait_for_the_unreachable_host() {
    World world = cluster(0, 3);
    isolate(world, 1);
    pass(world, 3 * LEASE);

    isolate(world, 2);
    world.kill(0, "it takes its data along");
    world.boot(0);
    pass(world, 20 * LEASE);

    assertThat(leased(world)).isEmpty();
  }

  @Test
  void a_member_that_the_others_need_for_a_lease_is_not_evicted() {
    World world = cluster(0, 5);
    world.kill(3, "its host is down");
    world.kill(4, "its host is down");
    pass(world, LEASE);
    List<Member> members = process(world, 0).state().members();
    isolate(world, 2);
    pass(world, 10 * LEASE);

    isolate(world);
    pass(world, LEASE);

    assertThat(leased(world)).containsExactly(0, 1, 2);
    assertThat(process(world, 0).state().members()).isEqualTo(members);
  }

  @Test
  void members_on_too_few_hosts_bootstrap_with_survivors_at_once() {
    World world = cluster(0, 5);
    isolate(world, 3, 4);
    pass(world, 8 * LEASE);

    isolate(world, 2);
    pass(world, 4 * LEASE);

    assertThat(leased(world)).containsExactly(0, 1, 3, 4);
  }

  @ParameterizedTest
  @ValueSource(longs = {18, 138, 174})
  void founders_that_catch_up_together_each_open_their_own_segments(long seed) {
    List<String> trace = new ArrayList<>();
    World world = cluster(seed, 3, trace::add);

    for (int host = 1; host < 3; host++) {
      world.kill(host, "it restarts");
    }
    pass(world, 2 * LEASE);
    trace.clear();
    world.boot(1);
    world.boot(2);
    pass(world, 10 * LEASE);

    assertThat(world.invariants.describeMissing()).isNull();
    assertThat(trace)
        .anyMatch(line -> line.contains("Grant["))
        .noneMatch(line -> line.contains("Move["));
  }

  @Test
  void a_leader_that_reaches_both_sides_of_a_partition_does_not_prolong_it() {
    World world = cluster(2, 5);
    int leader = world.host(process(world, 0).state().base().leader());
    List<Integer> others = new ArrayList<>(List.of(0, 1, 2, 3, 4));
    others.remove(Integer.valueOf(leader));
    List<Integer> left = others.subList(0, 2);
    world.kill(others.get(3), "it joins during the partition");
    pass(world, LEASE);

    world.network.cut(
        (from, to) -> from != leader && to != leader && left.contains(from) != left.contains(to));
    world.after(World.TIMING.silentAfter(), () -> world.boot(others.get(3)));
    pass(world, 2 * LEASE);

    assertThat(process(world, leader).state().members())
        .extracting(member -> World.host(member.address()))
        .filteredOn(host -> host != leader)
        .satisfiesAnyOf(
            hosts -> assertThat(hosts).allMatch(left::contains),
            hosts -> assertThat(hosts).noneMatch(left::contains));
  }

  /** Seven hosts have five voters and need four for a lease, so the loss of two voters costs all members their leases. */
  @ParameterizedTest
  @ValueSource(longs = {0, 2, 4, 8})
  void members_are_not_evicted_for_a_lease_that_nobody_has(long seed) {
    World world = cluster(seed, 7);
    List<Integer> voters =
        process(world, 0).state().voters().stream().map(world::host).toList();
    List<NodeId> staying = new ArrayList<>();
    world.living().stream()
        .filter(process -> !voters.subList(0, 2).contains(process.host()))
        .forEach(process -> staying.add(process.id()));
    isolate(world, voters.get(0), voters.get(1), voters.get(2));
    pass(world, 3 * LEASE);
    assertThat(leased(world)).isEmpty();

    isolate(world, voters.get(0), voters.get(1));
    pass(world, 2 * LEASE);

    assertThat(requireNonNull(process(world, voters.get(4)).state().epoch()).ids())
        .containsExactlyInAnyOrderElementsOf(staying);
    assertThat(leased(world)).hasSize(5);
  }

  private static World cluster(long seed, int hosts) {
    return cluster(seed, hosts, line -> {});
  }

  private static World cluster(long seed, int hosts, Consumer<String> trace) {
    World world = new World(
        new Plan(
            seed,
            Family.REFOUNDING,
            hosts,
            hosts / 2 + 1,
            false,
            false,
            NetworkConditions.RELIABLE,
            Adversary.NONE,
            List.of()),
        trace);
    assertThat(world.bootstrapTimeout()).isEqualTo(Long.MAX_VALUE);
    for (int host = 0; host < hosts; host++) {
      world.boot(host);
    }
    pass(world, 10 * LEASE);
    assertThat(leased(world)).hasSize(hosts);
    return world;
  }

  /** Cuts each of these hosts off from all others, and restores the remaining links. */
  private static void isolate(World world, Integer... hosts) {
    Set<Integer> isolated = Set.of(hosts);
    world.network.cut((from, to) -> isolated.contains(from) || isolated.contains(to));
  }

  private static List<Integer> leased(World world) {
    return world.living().stream()
        .filter(SimulatedProcess::isLeased)
        .map(SimulatedProcess::host)
        .toList();
  }

  private static SimulatedProcess process(World world, int host) {
    return requireNonNull(world.processes[host]);
  }

  private static void pass(World world, long millis) {
    world.run(world.now() + millis);
  }
}
