package io.supervised.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.NetworkConditions;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.node.event.SupervisorEvent.ChildMoved.Reason;
import io.supervised.engine.node.handoff.HandoffReasons;
import io.supervised.engine.segment.directory.RouteHistory;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailoverReasonTest {

  /** The leader grants the segments of a dead member without waiting for the next epoch. */
  @Test
  void the_children_of_a_dead_node_fail_over_while_it_is_still_a_member() {
    World world = new World(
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
    world.heal();
    world.run(5_000);
    State before = world.living().get(0).state();
    Member other = world.living().get(1).state().self();
    State after = before.with(before.peers().withDead(other.id(), before.mono()));

    assertThat(reason(before, other)).isEqualTo(Reason.REBALANCE);
    assertThat(reason(after, other)).isEqualTo(Reason.FAILOVER);
  }

  private static Reason reason(State state, Member previous) {
    return new HandoffReasons(() -> state, new RouteHistory(World.SEGMENTS, Instant::now))
        .of(previous.asNode());
  }
}
