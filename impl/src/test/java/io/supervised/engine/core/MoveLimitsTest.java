package io.supervised.engine.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.NetworkConditions;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Placement;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.core.state.Assignment;
import io.supervised.engine.core.state.Assignment.Stage;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.core.state.MoveLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rate at which the leader moves running segments, in simulated time: one of two nodes rejoins and receives its share. */
@Tag("proves:short-silence")
class MoveLimitsTest {

  private static final long MOVE_TIMEOUT = 100;
  private static final long LONG = 10_000;
  private static final int STAYS = 0;
  private static final int REJOINS = 1;
  private static final int SHARE = World.SEGMENTS / 2;

  private World world = world();
  private long now;

  /** When each segment was recalled, and when it ran on the other node. */
  private final Map<Integer, Long> recalled = new HashMap<>();

  private final Map<Integer, Long> arrived = new HashMap<>();
  private int maxUnavailable;

  private static World world() {
    return new World(
        new Plan(
            0,
            Family.ANY,
            2,
            2,
            false,
            false,
            NetworkConditions.RELIABLE,
            Adversary.NONE,
            List.of()),
        null);
  }

  @Test
  void the_move_limit_bounds_the_number_of_unavailable_segments() {
    for (int max : new int[] {1, 2}) {
      rejoin(new MoveLimits(max, 0, 0, LONG));
      process(STAYS).deliver(new Input.Drain(true));
      watch(1_000);
      assertThat(arrived).hasSize(World.SEGMENTS);
      assertThat(maxUnavailable).isEqualTo(max);
    }
  }

  @Test
  void a_node_that_runs_nothing_is_given_one_segment_and_the_others_when_that_one_runs() {
    rejoin(new MoveLimits(SHARE, 0, 0, LONG));
    watchUntilSettled();
    List<Long> begun = new ArrayList<>(new TreeSet<>(recalled.values()));
    assertThat(recalled).hasSize(SHARE);
    assertThat(recalled.values()).filteredOn(begun.get(0)::equals).hasSize(1);
    assertThat(begun.get(1)).isGreaterThanOrEqualTo(Collections.min(arrived.values()));
  }

  @Test
  void there_is_a_pause_between_two_moves() {
    rejoin(new MoveLimits(1, 300, 0, LONG));
    watchUntilSettled();
    List<Long> begun = new ArrayList<>(new TreeSet<>(recalled.values()));
    List<Long> ended = new ArrayList<>(new TreeSet<>(arrived.values()));
    assertThat(begun).hasSize(SHARE);
    assertThat(begun.get(1)).isGreaterThanOrEqualTo(ended.get(0) + 280); // by the leader's clock
  }

  @Test
  void nothing_moves_to_a_newcomer_before_the_delay_is_over() {
    rejoin(new MoveLimits(SHARE, 0, 1_000, LONG));
    long joined = now;
    watchUntilSettled();
    assertThat(recalled.values()).hasSize(SHARE).allMatch(at -> at >= joined + 950);
  }

  @Test
  void a_rebalance_request_ends_the_delay() {
    rejoin(new MoveLimits(SHARE, 0, LONG, LONG));
    watch(1_000);
    assertThat(recalled).isEmpty();
    process(REJOINS).deliver(new Input.Rebalance());
    watch(1_000);
    assertThat(arrived).hasSize(SHARE);
  }

  @Test
  void rebalancing_waits_while_the_data_grid_contains_a_non_member() {
    rejoin(new MoveLimits(SHARE, 0, 0, LONG));
    Placement placement = process(STAYS).state().placement();
    Set<UUID> members = process(STAYS).state().grid().members();
    Set<UUID> withStranger = new HashSet<>(members);
    withStranger.add(new UUID(0, 0));
    changeGrid(placement, withStranger);
    watch(1_000);
    assertThat(recalled).isEmpty();
    changeGrid(placement, members);
    watch(1_000);
    assertThat(arrived).hasSize(SHARE);
  }

  @Test
  void rebalancing_waits_while_the_data_grid_lacks_a_member() {
    rejoin(new MoveLimits(SHARE, 0, 1_000, LONG));
    watch(500);
    Placement placement = process(STAYS).state().placement();
    Set<UUID> members = process(STAYS).state().grid().members();
    changeGrid(placement, Set.of(process(STAYS).state().self().data()));
    watch(1_500);
    assertThat(recalled).isEmpty();
    changeGrid(placement, members);
    watch(1_000);
    assertThat(arrived).hasSize(SHARE);
  }

  private void changeGrid(Placement placement, Set<UUID> members) {
    process(STAYS).deliver(new Input.GridChanged(placement, new GridView(1_000_000, members)));
  }

  @Test
  void drained_segments_move_to_a_newcomer_without_delay() {
    rejoin(new MoveLimits(World.SEGMENTS, 0, LONG, LONG));
    process(STAYS).deliver(new Input.Drain(true));
    watch(1_000);
    assertThat(arrived).hasSize(World.SEGMENTS);
    assertThat(process(STAYS).state().isDrained()).isTrue();
  }

  @Test
  void a_stuck_move_blocks_other_moves_only_until_its_timeout() {
    rejoin(new MoveLimits(1, 0, 0, MOVE_TIMEOUT));
    for (int segment = 0; segment < World.SEGMENTS; segment++) {
      process(STAYS).preventClosing(segment);
    }
    watch(LONG);
    List<Long> begun = new ArrayList<>(new TreeSet<>(recalled.values()));
    assertThat(begun).hasSize(SHARE);
    assertThat(begun.get(1) - begun.get(0)).isBetween(MOVE_TIMEOUT - 10, MOVE_TIMEOUT + 100);
  }

  @Test
  void unheld_segments_are_granted_immediately_regardless_of_the_limits() {
    rejoin(new MoveLimits(1, 300, 0, LONG));
    watchUntilSettled();
    world.kill(REJOINS, "for good");
    watch(40);
    assertThat(process(STAYS).open()).hasSize(World.SEGMENTS + 1); // and its own
  }

  /** Starts two nodes and kills one, so that the other holds all segments. Returns as soon as the killed one has rejoined. */
  private void rejoin(MoveLimits limits) {
    world = world();
    now = 0;
    recalled.clear();
    arrived.clear();
    maxUnavailable = 0;
    world.limit(limits);
    world.heal();
    pass(5_000);
    world.kill(REJOINS, "it is to come back");
    while (process(STAYS).state().members().size() == 2) {
      pass(1);
    }
    while (process(STAYS).state().members().size() < 2) {
      pass(1);
    }
  }

  private void pass(long millis) {
    now += millis;
    world.run(now);
  }

  private SimulatedProcess process(int host) {
    return requireNonNull(world.processes[host]);
  }

  private void watchUntilSettled() {
    long end = now + LONG;
    while (!world.invariants.settled() && now < end) {
      watch(1);
    }
    assertThat(world.invariants.describeMissing()).isNull();
  }

  private void watch(long millis) {
    for (long end = now + millis; now < end; ) {
      pass(1);
      sample();
    }
  }

  private void sample() {
    int unavailable = 0;
    for (int segment = 0; segment < World.SEGMENTS; segment++) {
      Assignment.Entry entry = process(STAYS).state().assignment().table().get(segment);
      if (entry != null && entry.stage() == Stage.MOVING) {
        recalled.putIfAbsent(segment, now);
      }
      if (runs(REJOINS, segment)) {
        arrived.putIfAbsent(segment, now);
      }
      unavailable += runs(REJOINS, segment) || runs(STAYS, segment) ? 0 : 1;
    }
    maxUnavailable = Math.max(maxUnavailable, unavailable);
  }

  private boolean runs(int host, int segment) {
    if (world.processes[host] == null) {
      return false;
    }
    HeldSegments.Segment held = process(host).state().heldSegments().segment(segment);
    return held != null && held.phase() == HeldSegments.Phase.OPEN;
  }
}
