package io.supervised.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.NetworkConditions;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that bootstrap a cluster. */
class ClusterBootstrapTest {

  private static final long LONG = 20 * World.TIMING.lease();
  private static final NetworkConditions SLOW = new NetworkConditions(0, 0, 60, "", 0);
  private static final long SOON = LONG + 2 * World.TIMING.lease();

  @ParameterizedTest
  @ValueSource(longs = {0, 4, 14, 22, 34, 42, 62, 70, 86, 88})
  void two_nodes_that_waited_long_for_the_third_stay_in_the_cluster_they_bootstrap(long seed) {
    World world = new World(
        new Plan(seed, Family.REFOUNDING, 3, 2, false, false, SLOW, Adversary.NONE, List.of()),
        null);
    assertThat(world.mustKeepAllData()).isTrue();
    world.boot(0);
    world.boot(1);
    Set<NodeId> founders = incarnations(world);
    world.run(LONG);
    world.boot(2);
    world.run(SOON);
    assertThat(incarnations(world)).hasSize(3).containsAll(founders);
  }

  /** Incarnations are random UUIDs, which compare as signed numbers. */
  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, -1, 1, Long.MAX_VALUE})
  void a_node_with_a_store_joins_in_the_round_after_its_last_write_under_any_leader(long leader) {
    World world = new World(
        new Plan(0, Family.REFOUNDING, 3, 2, false, false, SLOW, Adversary.NONE, List.of()), null);
    world.boot(0);
    State joiner = world.living().iterator().next().state().withStoredRound(41, 10_000);
    Epoch next = new Epoch(42, new NodeId(new UUID(leader, 7)));
    EpochRecord admitting = EpochRecord.of(
        next, List.of(new EpochRecord.Enrolled(joiner.self(), next, false)), Map.of());

    assertThat(EpochInstaller.onDecided(joiner, admitting).state().epoch()).isEqualTo(admitting);
  }

  private static Set<NodeId> incarnations(World world) {
    return world.living().stream().map(SimulatedProcess::id).collect(Collectors.toSet());
  }
}
