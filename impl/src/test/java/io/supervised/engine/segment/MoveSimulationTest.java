package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.SimulationSize;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A child that is moved repeatedly while holders fail ends up at its last destination, with its state. */
@Tag("proves:move")
@Tag("simulation")
class MoveSimulationTest {

  /** The number of schedules; {@code -Dmove.schedules} overrides it. */
  private static final int SCHEDULES =
      Integer.getInteger("move.schedules", SimulationSize.of(20_000));

  private static final int EVENTS = 30;
  private static final int MAX_STEPS = 20_000;

  @Test
  void after_any_faults_the_child_runs_at_its_last_destination_with_all_acknowledged_calls() {
    for (long seed = 0; seed < SCHEDULES; seed++) {
      Random random = new Random(seed);
      MoveSimulation simulation = new MoveSimulation(random);
      injectEvents(simulation, random);
      assertThat(simulation.runUntilQuiescent(MAX_STEPS))
          .as("seed %s comes to rest: %s", seed, simulation.trace)
          .isTrue();
      assertThat(simulation.findViolations())
          .as("seed %s: %s", seed, simulation.trace)
          .isEmpty();
    }
  }

  private static void injectEvents(MoveSimulation simulation, Random random) {
    for (int event = 0; event < EVENTS; event++) {
      for (int pause = random.nextInt(20); pause > 0; pause--) {
        simulation.runNextEvent();
      }
      switch (random.nextInt(9)) {
        case 0, 1, 2 -> simulation.move();
        case 3, 4 -> simulation.call();
        case 5 -> simulation.crash();
        case 6 -> simulation.handOff();
        case 7 -> simulation.expireLease();
        default -> simulation.kill();
      }
    }
  }
}
