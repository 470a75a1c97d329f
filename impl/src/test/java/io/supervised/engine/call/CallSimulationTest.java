package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.call.CallSimulation.Scenario;
import io.supervised.engine.testing.SimulationSize;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Isolated("it keeps all cores busy")
@Tag("proves:at-most-once")
@Tag("simulation")
class CallSimulationTest {

  private static final int SIMULATIONS = Integer.getInteger("call.worlds", SimulationSize.of(300));

  @ParameterizedTest
  @EnumSource(Scenario.class)
  void calls_to_a_moving_child_run_at_most_once_in_order_and_within_their_deadline(
      Scenario scenario) {
    long runs = 0;
    for (long seed = 0; seed < SIMULATIONS; seed++) {
      CallSimulation simulation = new CallSimulation(seed, scenario).run();
      List<String> problems = simulation.problems();
      assertThat(problems).as("seed %d, %s ran", seed, simulation.summary()).isEmpty();
      runs += simulation.runs();
    }
    assertThat(runs).as("calls that ran").isGreaterThan(100L * SIMULATIONS);
  }
}
