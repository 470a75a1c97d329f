package io.supervised.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.NetworkConditions;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.core.message.Message.Seek;
import io.supervised.engine.core.state.MoveLimits;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaverTest {

  private final World world = new World(
      new Plan(
          0, Family.ANY, 2, 2, false, false, NetworkConditions.RELIABLE, Adversary.NONE, List.of()),
      null);

  /** Otherwise the remaining node would report it as dead, or even wait for its vote. */
  @Test
  void a_request_to_join_that_crossed_the_admission_does_not_bring_a_node_back_after_its_leave() {
    world.limit(new MoveLimits(World.SEGMENTS, 0, 0, 100));
    world.heal();
    long now = 5_000;
    world.run(now);
    SimulatedProcess leader = process(true);
    SimulatedProcess leaving = process(false);
    NodeId id = leaving.id();

    leader.deliver(new Input.Received(id, new Seek(leaving.state().self(), false)));
    leaving.deliver(new Input.Leave());
    while (leader.state().member(id).isPresent()) {
      world.run(++now);
    }

    for (long end = now + World.TIMING.lease(); now < end; world.run(++now)) {
      assertThat(leader.state().member(id)).isEmpty();
    }
  }

  private SimulatedProcess process(boolean leading) {
    return world.living().stream()
        .filter(each -> each.state().leads() == leading)
        .findFirst()
        .orElseThrow();
  }
}
