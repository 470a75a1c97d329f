package io.supervised.cdi.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares a cluster with a plain map under seeded random operations. {@code -Dmodel.minutes=10} continues with further seeds, from
 * {@code -Dmodel.seed}.
 */
@Tag("proves:rollback")
@Tag("proves:reliability")
@Tag("proves:waiting")
@Tag("proves:durable-events")
class StateModelTest {
  private static final long FIRST_SEED = Long.getLong("model.seed", 1);
  private static final Duration DURATION = Duration.ofMinutes(Long.getLong("model.minutes", 0));
  private static final int SHRINK_RUNS = Integer.getInteger("model.shrink-runs", 40);

  @TempDir
  Path stores;

  private boolean inDatabase;

  /** The steps up to the one that failed. */
  private record Failure(List<Step> steps, Throwable cause) {}

  @Test
  void one_node_behaves_like_a_map() throws IOException {
    check(FIRST_SEED, Step.onOneNode(FIRST_SEED));
  }

  @Test
  @Tag("nodes")
  void the_cluster_behaves_like_a_map() throws IOException {
    checkSeeds();
  }

  private void checkSeeds() throws IOException {
    Instant end = Instant.now().plus(DURATION);
    long seed = FIRST_SEED;
    do {
      check(seed, Step.sequence(seed));
      seed++;
    } while (Instant.now().isBefore(end));
    System.out.println("State model: seeds " + FIRST_SEED + " to " + (seed - 1) + " passed");
  }

  @Test
  @Tag("nodes")
  void the_cluster_behaves_like_a_map_while_only_a_database_has_its_passivated_children()
      throws IOException {
    inDatabase = true;
    checkSeeds();
  }

  private void check(long seed, List<Step> steps) throws IOException {
    Optional<Failure> failure = run(steps);
    if (failure.isPresent()) {
      Failure shrunk = shrink(failure.get());
      throw new AssertionError(
          "-Dmodel.seed=" + seed + " fails; shrunk to " + shrunk.steps(), shrunk.cause());
    }
  }

  private Optional<Failure> run(List<Step> steps) throws IOException {
    try (ModelCluster cluster =
        new ModelCluster(Files.createTempDirectory(stores, "run"), inDatabase)) {
      ModelRun run = new ModelRun(cluster);
      for (int at = 0; at < steps.size(); at++) {
        try {
          run.apply(steps.get(at));
        } catch (RuntimeException | AssertionError mismatch) {
          return Optional.of(new Failure(
              steps.subList(0, at + 1),
              new AssertionError("at step " + at + ", " + steps.get(at), mismatch)));
        }
      }
      return Optional.empty();
    }
  }

  /** Drops the steps of other children, then ever smaller ranges of steps. */
  private Failure shrink(Failure first) throws IOException {
    String child = first.steps().get(first.steps().size() - 1).child();
    Failure best = SHRINK_RUNS == 0
        ? first
        : run(first.steps().stream()
                .filter(step -> step.child().isEmpty() || step.child().equals(child))
                .toList())
            .orElse(first);
    int runs = 1;
    for (int size = best.steps().size() / 2; size > 0; size /= 2) {
      int from = 0;
      while (from + size < best.steps().size() && runs++ < SHRINK_RUNS) {
        List<Step> fewer = new ArrayList<>(best.steps());
        fewer.subList(from, from + size).clear();
        Optional<Failure> failure = run(fewer);
        best = failure.orElse(best);
        from += failure.isPresent() ? 0 : size;
      }
    }
    return best;
  }
}
