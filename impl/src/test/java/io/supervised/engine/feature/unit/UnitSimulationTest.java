package io.supervised.engine.feature.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.feature.unit.UnitHistory.Invariant;
import io.supervised.engine.feature.unit.UnitHistory.Violation;
import io.supervised.engine.feature.unit.UnitSimulation.Mutant;
import io.supervised.engine.testing.SimulationSize;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Units of work and unique values keep their invariants under faults, and each safeguard is necessary. */
class UnitSimulationTest {

  /** The number of schedules; {@code -Dunit.schedules} overrides it. */
  private static final int SCHEDULES = Integer.getInteger("unit.schedules", SimulationSize.of(500));

  /** The search ends at the first violation, which comes much earlier. */
  private static final int MUTANT_SCHEDULES = 1_000;

  private record Failure(long seed, Violation violation) {}

  private static Optional<Failure> firstFailure(Mutant mutant, int schedules) {
    return LongStream.range(0, schedules)
        .mapToObj(seed -> new UnitSimulation(seed, mutant)
            .run()
            .violation()
            .map(found -> new Failure(seed, found)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<Invariant> brokenInvariant(Mutant mutant) {
    return firstFailure(mutant, MUTANT_SCHEDULES).map(found -> found.violation().invariant());
  }

  @Test
  @Tag("simulation")
  void no_schedule_breaks_an_invariant() {
    assertThat(firstFailure(Mutant.NONE, SCHEDULES)).isEmpty();
  }

  @Test
  @Tag("simulation")
  void a_seed_determines_its_schedule() {
    assertThat(new UnitSimulation(1, Mutant.NONE).run())
        .hasToString(new UnitSimulation(1, Mutant.NONE).run().toString());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("simulation")
  void neither_mode_starves_the_other(boolean rivalsRunOnce) {
    assertThat(LongStream.range(0, Math.max(1, SCHEDULES / 50)))
        .allSatisfy(seed -> assertThat(new UnitSimulation(seed, Mutant.NONE)
                .runSaturated(rivalsRunOnce)
                .violation())
            .as("seed %d", seed)
            .isEmpty());
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_PROBE", "NO_WAITING"})
  @Tag("proof")
  void a_unit_that_runs_once_must_wait_and_find_its_deadlocks(Mutant mutant) {
    assertThat(brokenInvariant(mutant)).contains(Invariant.PROGRESS);
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_FENCE", "EARLIER_FENCE"})
  @Tag("proof")
  void without_a_fresh_fence_a_verdict_is_wrong(Mutant mutant) {
    assertThat(brokenInvariant(mutant))
        .get()
        .isIn(
            Invariant.ATOMIC,
            Invariant.NO_EARLY_ABORT,
            Invariant.LOCK_KEPT,
            Invariant.ONLY_COMMITS_VISIBLE,
            Invariant.TRUE_OUTCOME,
            Invariant.UNIQUE);
  }

  @Test
  @Tag("proof")
  void requests_that_wait_like_calls_leave_entities_locked() {
    assertThat(brokenInvariant(Mutant.ORDINARY_ROUTE)).contains(Invariant.PROGRESS);
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_CLAIM", "EXPIRING_CLAIM"})
  @Tag("proof")
  void a_value_is_duplicated_unless_its_claim_outlasts_the_commit(Mutant mutant) {
    assertThat(brokenInvariant(mutant)).contains(Invariant.UNIQUE);
  }

  @ParameterizedTest
  @EnumSource(names = {"UNSEEN_INTENT", "UNSEEN_COORDINATOR"})
  @Tag("proof")
  void a_lookup_must_see_the_changes_that_are_about_to_commit(Mutant mutant) {
    assertThat(brokenInvariant(mutant)).contains(Invariant.SERIALIZABLE);
  }
}
