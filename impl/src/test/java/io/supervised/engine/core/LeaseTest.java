package io.supervised.engine.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.NetworkConditions;
import io.supervised.engine.core.message.Time;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The time for which children may run once the lease is not renewed. */
class LeaseTest {

  private static final long STEP = 10;
  private static final long SHORT = 50;
  private static final int MANY = 13;

  private static final NetworkConditions SLOW = new NetworkConditions(0, 0, 60, "", 0);

  private World world = world(NetworkConditions.RELIABLE);
  private long now;

  @Test
  void children_may_run_for_the_promised_time_and_not_much_longer() {
    world.heal();
    pass(5_000);
    assertThat(state().mayRunFor(SHORT)).isTrue();
    requireNonNull(world.processes[1]).pause(10_000, false); // without it there is no quorum
    long promised = 0;
    while (state().hasQuorum()) {
      promised = state().mayRunFor(SHORT) ? now + SHORT : promised;
      pass(STEP);
    }
    assertThat(promised).isBetween(now - 2 * STEP, now + STEP);
    assertThat(state().mayRunFor(0)).isFalse();
  }

  @Test
  void with_slow_replies_a_quorum_lasts_until_the_next_reply_can_arrive() {
    world = world(SLOW);
    world.boot(0);
    world.boot(1);
    List<Long> lengths = new ArrayList<>();
    long since = 0;
    for (boolean before = false; now < 60_000; pass(1)) {
      boolean there = state().hasQuorum();
      if (there && !before) {
        since = now;
      } else if (before && !there) {
        lengths.add(now - since);
      }
      before = there;
    }
    assertThat(lengths).hasSizeGreaterThan(10).allMatch(length -> length >= SHORT);
  }

  @Test
  void a_cluster_with_more_than_five_voters_keeps_quorum_while_one_host_is_unresponsive() {
    world = world(MANY, MANY / 2 + 1, NetworkConditions.RELIABLE);
    world.heal();
    pass(5_000);
    assertThat(state().hasQuorum()).isTrue();
    requireNonNull(world.processes[1]).pause(5_000, false);
    for (int step = 0; step < 400; step++) {
      pass(STEP);
      assertThat(state().hasQuorum()).isTrue();
    }
  }

  @Test
  void a_member_at_rest_needs_few_ticks_and_one_as_soon_as_its_wall_clock_passes_the_lease() {
    world.heal();
    pass(5_000);
    int due = 0;
    for (int step = 0; step < 1_000; step++) {
      pass(1);
      due += Protocol.isTickDue(state()) ? 1 : 0;
    }
    assertThat(due).isBetween(1, 500);

    while (Protocol.isTickDue(state())) {
      pass(1);
    }
    Time resumed = state().now().plus(0, state().timing().lease());
    assertThat(Protocol.isTickDue(state().at(resumed))).isTrue();
  }

  private static World world(NetworkConditions conditions) {
    return world(2, 2, conditions);
  }

  private static World world(int hosts, int quorum, NetworkConditions conditions) {
    Plan plan =
        new Plan(0, Family.ANY, hosts, quorum, false, false, conditions, Adversary.NONE, List.of());
    return new World(plan, null);
  }

  private State state() {
    return requireNonNull(world.processes[0]).stateNow();
  }

  private void pass(long millis) {
    now += millis;
    world.run(now);
  }
}
