package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.SimulationSize;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The order of the writes that create and delete an entity, while holders fail with writes that only some owners have. */
@Tag("simulation")
class LifeSimulationTest {

  /** The number of schedules; {@code -Dlife.schedules} overrides it. */
  private static final int SCHEDULES =
      Integer.getInteger("life.schedules", SimulationSize.of(20_000));

  private static final int MAX_SCHEDULES_OF_MUTANT = 200_000;
  private static final int EVENTS = 40;

  @Test
  void no_schedule_loses_a_call_or_deletes_a_successor() {
    for (long seed = 0; seed < SCHEDULES; seed++) {
      assertThat(violations(seed, LifeSimulation.Mutant.NONE))
          .as("seed %s", seed)
          .isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void each_rule_is_needed(LifeSimulation.Mutant mutant) {
    assertThat(LongStream.range(0, MAX_SCHEDULES_OF_MUTANT)
            .anyMatch(seed -> !violations(seed, mutant).isEmpty()))
        .isTrue();
  }

  @Test
  void a_life_without_faults_takes_five_writes() {
    LifeSimulation simulation = new LifeSimulation(new Random(1), LifeSimulation.Mutant.NONE);
    simulation.settle();
    for (int call = 0; call <= 3; call++) { // the first one only starts the entity
      simulation.call();
      simulation.settle();
    }
    simulation.delete();
    simulation.settle();

    assertThat(simulation.acknowledged.values()).containsExactly(3);
    assertThat(simulation.writes).isEqualTo(5);
  }

  private static List<String> violations(long seed, LifeSimulation.Mutant mutant) {
    Random random = new Random(seed);
    LifeSimulation simulation = new LifeSimulation(random, mutant);
    simulation.startsFail = true;
    for (int event = 0; event < EVENTS; event++) {
      for (int pause = random.nextInt(8); pause > 0; pause--) {
        simulation.step();
      }
      switch (random.nextInt(10)) {
        case 0, 1 -> simulation.delete();
        case 2, 3 -> simulation.kill();
        case 4 -> simulation.expireLease();
        default -> simulation.call();
      }
    }
    simulation.settle();
    return simulation.violations;
  }
}
