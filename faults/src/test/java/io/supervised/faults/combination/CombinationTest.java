package io.supervised.faults.combination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.supervised.faults.combination.run.Overlaps;
import io.supervised.faults.combination.run.Plan;
import io.supervised.faults.combination.run.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a bank with a random subset of features, disturbances and low thresholds for each seed. A seed fixes these
 * choices, but not the order in which the threads run. {@code docs/internals/testing.md} lists the options.
 */
@Tag("combination")
class CombinationTest {

  /** They have every set-up, feature and disturbance. */
  static final String FIXED_SEEDS = "2-5,7,206,349,1251,2650,14808,830409,920095";

  private static final String SEEDS = System.getProperty("combination.seeds", FIXED_SEEDS);
  private static final Duration LONG_RUN =
      Duration.ofMinutes(Long.getLong("combination.minutes", 0));
  private static final Duration SHRINKING =
      Duration.ofMinutes(Long.getLong("combination.shrink", 5));

  private final Overlaps overlaps = new Overlaps(Catalog.features(), Catalog.disturbances());
  private final List<Verdict> failures = new ArrayList<>();
  private SeedPool pool;

  @BeforeEach
  void open_the_pool(@TempDir Path folder) {
    // A cluster with less than a processor misses its deadlines without any disturbance.
    int jvms = Math.min(3, Runtime.getRuntime().availableProcessors());
    pool = new SeedPool(Integer.getInteger("combination.jvms", jvms), folder);
  }

  @TestFactory
  Stream<DynamicTest> the_bank_keeps_its_invariants() {
    Stream<Long> seeds = LONG_RUN.isZero() ? listed(SEEDS) : newSeeds();
    return Stream.concat(
        pool.run(seeds.map(CombinationTest::planOf))
            .map(verdict -> dynamicTest("seed " + verdict.plan().seed(), () -> judge(verdict))),
        Stream.of(dynamicTest("all seeds", this::conclude)));
  }

  @AfterEach
  void close_the_pool() {
    pool.close();
  }

  private void judge(Verdict verdict) {
    overlaps.add(verdict.overlaps());
    System.out.printf("%s; %d pairs are missing%n", verdict, overlaps.missing().size());
    if (verdict.outcome() == Verdict.Outcome.FAILED) {
      failures.add(verdict);
      throw new AssertionError(verdict.report());
    }
    assumeTrue(verdict.outcome() == Verdict.Outcome.PASSED, verdict.report());
  }

  private void conclude() {
    System.out.println("Requests in flight during each disturbance:\n" + overlaps);
    if (!failures.isEmpty() && !SHRINKING.isZero()) {
      Instant end = Instant.now().plus(SHRINKING);
      Shrinker shrinker = new Shrinker(failures.get(0));
      pool.run(shrinker.candidates().takeWhile(plan -> Instant.now().isBefore(end)))
          .forEach(shrinker::learn);
      System.out.println(shrinker);
    }
    assertThat(failures).as("the failed seeds").isEmpty();
    if (!LONG_RUN.isZero()) {
      assertThat(overlaps.missing()).as("the pairs that have never overlapped").isEmpty();
    }
  }

  static Stream<Long> listed(String seeds) {
    return Stream.of(seeds.split(",", -1))
        .map(range -> range.split("-", -1))
        .flatMap(ends -> LongStream.rangeClosed(
                Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]))
            .boxed());
  }

  /** Each is chosen when a JVM is free. */
  private Stream<Long> newSeeds() {
    Instant end = Instant.now().plus(LONG_RUN);
    return Stream.iterate(
        new Random().nextLong(1_000, 1_000_000_000),
        seed -> Instant.now().isBefore(end),
        this::successor);
  }

  /** Of some seeds with the next store and registry, the first that has the most pairs that are still missing. */
  private long successor(long seed) {
    return LongStream.range(0, 100)
        .mapToObj(step -> seed + 1 + step * Plan.SET_UPS)
        .max(Comparator.comparingLong(next -> overlaps.missingIn(planOf(next))))
        .orElseThrow();
  }

  private static Plan planOf(long seed) {
    return Catalog.plan(seed, namesIn("combination.only"), namesIn("combination.without"));
  }

  private static List<String> namesIn(String property) {
    return Stream.of(System.getProperty(property, "").split(",", -1))
        .filter(name -> !name.isEmpty())
        .toList();
  }
}
