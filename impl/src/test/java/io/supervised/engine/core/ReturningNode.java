package io.supervised.engine.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Plan.Adversary;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.core.Plan.NetworkConditions;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.message.Input.GridChanged;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Gives the tests of other packages the states of one of three simulated nodes, which is evicted and admitted again. */
public final class ReturningNode {

  private static final int SETTLING_MILLIS = 3_000;

  private final World world = new World(
      new Plan(
          0, Family.ANY, 3, 3, false, false, NetworkConditions.RELIABLE, Adversary.NONE, List.of()),
      null);
  private long now;

  public ReturningNode() {
    world.heal();
    pass(SETTLING_MILLIS);
  }

  public State state() {
    return process().stateNow();
  }

  /** Pauses the node until it is evicted. Meanwhile, so many of the other two are replaced by new processes. */
  public void leaveAndReturn(int replaced) {
    process().pause(2 * SETTLING_MILLIS, false);
    pass(SETTLING_MILLIS);
    IntStream.rangeClosed(1, replaced).forEach(host -> world.kill(host, "it is replaced"));
    pass(3 * SETTLING_MILLIS);
    assertThat(state().hasQuorum() && state().isInSync()).as("it has returned").isTrue();
  }

  /** The state that follows a successful comparison. */
  public static State verified(State waiting) {
    return RegistryCatchUp.onCopyVerified(waiting, waiting.base()).state();
  }

  /** The state of a new process of the node that waits only for the comparison of its copy. */
  public State restartUnverified() {
    world.kill(0, "it is restarted");
    while (world.processes[0] == null) {
      pass(1);
    }
    GridView alone = new GridView(Long.MAX_VALUE, Set.of(state().self().data()));
    process()
        .deliverIfNewer(
            Long.MAX_VALUE, new GridChanged(world.placement(List.of(process())), alone));
    while (state().members().isEmpty()) {
      pass(1);
    }
    Set<UUID> all = state().members().stream().map(Member::data).collect(Collectors.toSet());
    return state().withCopyVerifiedUpTo(Epoch.NONE).with(new GridView(Long.MAX_VALUE, all));
  }

  private SimulatedProcess process() {
    return requireNonNull(world.processes[0]);
  }

  private void pass(long millis) {
    now += millis;
    world.run(now);
  }
}
