package io.supervised.faults.combination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.faults.combination.run.Plan;
import io.supervised.faults.combination.run.Verdict;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks how the combination test chooses its plans, without running them. */
class SeedChoiceTest {

  private final Plan large = Catalog.plan(
      3, List.of("Calls", "Locks", "Queries", "Totals", "Drain", "Kill", "Move"), List.of());

  @Test
  void the_fixed_seeds_have_every_set_up_and_ingredient() {
    List<Plan> plans = CombinationTest.listed(CombinationTest.FIXED_SEEDS)
        .map(seed -> Catalog.plan(seed, List.of(), List.of()))
        .toList();

    assertThat(plans.stream().map(plan -> plan.seed() % Plan.SET_UPS).distinct())
        .hasSize(Plan.SET_UPS);
    assertThat(Catalog.names())
        .isSubsetOf(plans.stream().flatMap(plan -> plan.names().stream()).toList());
  }

  @Test
  void the_seed_and_the_names_give_the_same_plan_again() {
    for (long seed = 0; seed < 30; seed++) {
      Plan plan = Catalog.plan(seed, List.of(), List.of("Rewind"));
      assertThat(Catalog.plan(seed, plan.names(), List.of())).hasToString(plan.toString());
    }
  }

  @Test
  void a_misspelled_name_is_refused() {
    assertThatThrownBy(() -> Catalog.plan(3, List.of("Kil"), List.of()))
        .hasMessageContaining("\"Kil\"");
  }

  @Test
  void a_failure_that_recurs_in_some_runs_shrinks_to_its_cause_despite_other_failures() {
    Random chance = new Random(1);
    Shrinker shrinker =
        new Shrinker(Verdict.unfinished(large, Verdict.Outcome.FAILED, "the fence of t1"));

    shrinker.candidates().limit(200).forEach(plan -> {
      boolean recurs = plan.names().containsAll(List.of("Locks", "Kill")) && chance.nextBoolean();
      shrinker.learn(Verdict.unfinished(
          plan, Verdict.Outcome.FAILED, recurs ? "the fence of t72" : "the total"));
    });

    assertThat(shrinker.smallestPlan().names()).containsExactly("Locks", "Kill");
  }
}
