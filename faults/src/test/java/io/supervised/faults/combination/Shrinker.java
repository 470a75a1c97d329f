package io.supervised.faults.combination;

import io.supervised.faults.combination.run.Plan;
import io.supervised.faults.combination.run.Verdict;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Searches for a smaller plan with the same failure. It tries random parts instead of bisecting, because a run that
 * passes does not prove that its plan is sound. Not thread-safe.
 */
final class Shrinker {

  private static final double SHARE_KEPT = 0.7;

  private final Random random;
  private Verdict smallest;
  private int runs;
  private int recurrences;

  Shrinker(Verdict failure) {
    smallest = failure;
    random = new Random(failure.plan().seed());
  }

  /** Parts of the smallest failed plan so far. They end when that has one feature and one disturbance. */
  Stream<Plan> candidates() {
    return Stream.generate(this::smallestPlan)
        .takeWhile(plan -> plan.features().size() > 1 || plan.disturbances().size() > 1)
        .map(plan -> new Plan(
            plan.seed(), plan.store(), partOf(plan.features()), partOf(plan.disturbances())));
  }

  private <T> List<T> partOf(List<T> all) {
    List<T> part = all.stream().filter(each -> random.nextDouble() < SHARE_KEPT).toList();
    return part.isEmpty() ? List.of(all.get(random.nextInt(all.size()))) : part;
  }

  void learn(Verdict verdict) {
    runs++;
    if (verdict.repeats(smallest)) {
      recurrences++;
      if (verdict.plan().names().size() < smallestPlan().names().size()) {
        smallest = verdict;
      }
    }
  }

  Plan smallestPlan() {
    return smallest.plan();
  }

  @Override
  public String toString() {
    return "The failure has recurred in %d of %d runs. Its smallest plan is %s"
        .formatted(recurrences, runs, smallestPlan().options());
  }
}
