package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Strategy;
import io.supervised.engine.testing.SimulationSize;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** After crashes, moves and node failures, with delayed and reordered events, all children of a group run and follow its strategy. */
@Tag("proves:groups")
@Tag("simulation")
class GroupSimulationTest {

  /** The number of schedules per strategy; {@code -Dgroup.schedules} overrides it. */
  private static final int SCHEDULES =
      Integer.getInteger("group.schedules", SimulationSize.of(5_000));

  private static final int FAULTS = 12;
  private static final int MAX_STEPS = 20_000;

  @ParameterizedTest
  @EnumSource(Strategy.class)
  void after_any_faults_all_children_run_and_have_restarted_after_their_dependencies_ended(
      Strategy strategy) {
    for (long seed = 0; seed < SCHEDULES; seed++) {
      Random random = new Random(seed);
      GroupSimulation simulation =
          new GroupSimulation(strategy, 2 + random.nextInt(4), 1 + random.nextInt(3), random);
      injectFaults(simulation, random);
      runUntilQuiescent(simulation, seed);
      assertThat(simulation.violations())
          .as("%s, seed %s: %s", strategy, seed, simulation.trace)
          .isEmpty();
    }
  }

  private static void injectFaults(GroupSimulation simulation, Random random) {
    for (int fault = 0; fault < FAULTS; fault++) {
      for (int pause = random.nextInt(40); pause > 0; pause--) {
        simulation.runNextEvent();
      }
      switch (random.nextInt(4)) {
        case 0, 1 -> simulation.crash();
        case 2 -> simulation.move();
        default -> simulation.kill();
      }
    }
  }

  private static void runUntilQuiescent(GroupSimulation simulation, long seed) {
    int steps = 0;
    while (simulation.runNextEvent()) {
      steps++;
      assertThat(steps)
          .as("steps of seed %s, which does not come to rest", seed)
          .isLessThan(MAX_STEPS);
    }
  }
}
