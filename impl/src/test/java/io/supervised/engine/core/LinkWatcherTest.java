package io.supervised.engine.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.NetworkConditions;
import io.supervised.engine.core.member.Member;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulated clusters in which single links break. */
@Tag("proves:broken-link")
class LinkWatcherTest {

  private static final int GRID_ONLY = 3;
  private static final int EVERYTHING = 6;

  private final List<String> trace = new ArrayList<>();
  private World world = new World(plan(Family.ANY, 3, 2), trace::add);

  @Test
  void one_of_two_unlisted_nodes_stays_out_until_their_link_is_repaired() {
    start(Family.UNLISTED_LINKS, 3, 1);

    world.network.cutLink(1, 2, EVERYTHING);
    passLeases(3);
    assertThat(members()).hasSize(2).contains(0);
    passLeases(5);
    assertThat(members()).hasSize(2);
    assertThat(LinkWatcher.brokenLinks(process(0).stateNow()))
        .singleElement()
        .satisfies(ends -> assertThat(ends)
            .extracting(Member::name)
            .containsExactlyInAnyOrder("node-1", "node-2"));

    world.network.heal();
    passLeases(1);
    assertThat(members()).hasSize(3);
    assertThat(world.living()).noneMatch(SimulatedProcess::isIsolated);
    assertThat(LinkWatcher.brokenLinks(process(0).stateNow())).isEmpty();
  }

  @Test
  void a_new_process_is_not_admitted_over_a_broken_link() {
    start(Family.UNLISTED_LINKS, 3, 1);
    world.kill(2, "killed");
    world.network.cutLink(1, 2, GRID_ONLY);

    world.boot(2);
    passLeases(3);

    assertThat(members()).containsExactlyInAnyOrder(0, 1);
    assertThat(process(2).isIsolated()).isTrue();
  }

  @Test
  void a_node_that_loses_a_second_link_changes_places_with_the_one_that_was_evicted() {
    start(Family.LINKS, 5, 3);
    List<Integer> byAge = members();
    int faulty = byAge.get(0);
    world.network.cutLink(faulty, byAge.get(4), GRID_ONLY);
    passLeases(3);
    assertThat(members()).hasSize(4).contains(faulty);

    world.network.cutLink(faulty, byAge.get(3), GRID_ONLY);
    passLeases(3);

    assertThat(members()).hasSize(4).doesNotContain(faulty);
  }

  @Test
  void a_node_that_bridges_two_groups_keeps_one_of_them() {
    start(Family.LINKS, 5, 3);

    world.network.cut((from, to) -> from != 2 && to != 2 && (from < 2) != (to < 2));
    passLeases(4);

    assertThat(world.living().stream()
            .filter(SimulatedProcess::isLeased)
            .map(SimulatedProcess::host)
            .toList())
        .isIn(List.of(0, 1, 2), List.of(2, 3, 4));
    assertThat(world.living()).filteredOn(SimulatedProcess::isIsolated).hasSize(2);
  }

  @Test
  void a_silent_link_evicts_no_node_while_one_end_keeps_stalling() {
    start(Family.UNLISTED_LINKS, 3, 1);
    process(2).pause((int) World.TIMING.lease() * 2 / 5, false);

    world.network.cutLink(1, 2, GRID_ONLY);
    for (int times = 0; times < 5; times++) {
      passLeases(1);
      process(2).pause((int) World.TIMING.lease() * 2 / 5, false);
    }
    assertThat(members()).hasSize(3);

    passLeases(3);
    assertThat(members()).hasSize(2);
  }

  @Test
  void either_of_two_nodes_continues_if_only_their_data_grid_is_cut() {
    start(Family.LINKS, 2, 2);

    world.network.cutLink(0, 1, GRID_ONLY);
    passLeases(3);

    assertThat(members()).hasSize(1);
  }

  @Test
  void members_that_need_each_other_for_a_lease_stay_and_are_reported() {
    start(Family.LINKS, 2, 1);

    world.network.cutLink(0, 1, GRID_ONLY);
    passLeases(5);

    assertThat(members()).hasSize(2);
    assertThat(LinkWatcher.brokenLinks(process(0).stateNow())).hasSize(1);
  }

  @Test
  void a_cluster_below_format_level_3_exchanges_no_link_messages() {
    world.heal();
    passLeases(3);

    assertThat(members()).hasSize(3);
    assertThat(trace)
        .anyMatch(line -> line.contains("Renew["))
        .noneMatch(line -> line.contains("Links[") || line.contains("ProbeGrid["));
  }

  private static Plan plan(Family family, int hosts, int quorum) {
    return new Plan(
        0,
        family,
        hosts,
        quorum,
        false,
        false,
        NetworkConditions.RELIABLE,
        Adversary.NONE,
        List.of());
  }

  private void start(Family family, int hosts, int quorum) {
    world = new World(plan(family, hosts, quorum), null);
    world.heal();
    passLeases(5);
    assertThat(members()).hasSize(hosts);
  }

  /** The hosts of the members, oldest first, as a node with a lease knows them. */
  private List<Integer> members() {
    SimulatedProcess leased = world.living().stream()
        .filter(each -> each.state().hasQuorum())
        .findFirst()
        .orElseThrow();
    return leased.state().members().stream()
        .map(member -> world.host(member.id()))
        .toList();
  }

  private SimulatedProcess process(int host) {
    return requireNonNull(world.processes[host]);
  }

  private void passLeases(int leases) {
    world.run(world.now() + leases * World.TIMING.lease());
  }
}
