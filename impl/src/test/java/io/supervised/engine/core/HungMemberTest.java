package io.supervised.engine.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.NetworkConditions;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Input.Connected;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member whose protocol hangs, while its network layer still answers connections. */
class HungMemberTest {

  private static final int HUNG = 2;
  private static final long STEP = World.TIMING.lease() / 6;

  private final World world = new World(
      new Plan(
          0, Family.ANY, 3, 2, false, false, NetworkConditions.RELIABLE, Adversary.NONE, List.of()),
      null);
  private long now;

  @Test
  void is_evicted_because_it_sends_no_messages() {
    world.heal();
    pass(5_000);
    NodeId hung = process(HUNG).id();
    assertThat(members()).contains(hung);
    process(HUNG).pause(60_000, false);
    for (int times = 0; times < 24; times++) {
      process(0).deliver(new Connected(World.address(HUNG), hung));
      process(1).deliver(new Connected(World.address(HUNG), hung));
      pass(STEP);
    }
    assertThat(members()).hasSize(2).doesNotContain(hung);
  }

  private List<NodeId> members() {
    return List.copyOf(requireNonNull(process(0).stateNow().epoch()).ids());
  }

  private SimulatedProcess process(int host) {
    return requireNonNull(world.processes[host]);
  }

  private void pass(long millis) {
    now += millis;
    world.run(now);
  }
}
