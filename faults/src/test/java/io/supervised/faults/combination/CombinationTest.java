package io.supervised.faults.combination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.supervised.faults.combination.disturbance.Backup;
import io.supervised.faults.combination.disturbance.ChildRestart;
import io.supervised.faults.combination.disturbance.Commands;
import io.supervised.faults.combination.disturbance.Drain;
import io.supervised.faults.combination.disturbance.FullRestart;
import io.supervised.faults.combination.disturbance.Kill;
import io.supervised.faults.combination.disturbance.LostCommit;
import io.supervised.faults.combination.disturbance.MemoryPressure;
import io.supervised.faults.combination.disturbance.Move;
import io.supervised.faults.combination.disturbance.NodeRestart;
import io.supervised.faults.combination.disturbance.Passivation;
import io.supervised.faults.combination.disturbance.Rewind;
import io.supervised.faults.combination.disturbance.Rollout;
import io.supervised.faults.combination.disturbance.StoreOutage;
import io.supervised.faults.combination.feature.AccountTransfers;
import io.supervised.faults.combination.feature.BeanUnits;
import io.supervised.faults.combination.feature.CreatingUnits;
import io.supervised.faults.combination.feature.DurableEvents;
import io.supervised.faults.combination.feature.Expiry;
import io.supervised.faults.combination.feature.GrowingBatches;
import io.supervised.faults.combination.feature.InitialValues;
import io.supervised.faults.combination.feature.Jobs;
import io.supervised.faults.combination.feature.KeyLimits;
import io.supervised.faults.combination.feature.KeyedBeanUnits;
import io.supervised.faults.combination.feature.Locks;
import io.supervised.faults.combination.feature.Lookups;
import io.supervised.faults.combination.feature.NestedCalls;
import io.supervised.faults.combination.feature.NestedRefusals;
import io.supervised.faults.combination.feature.Overload;
import io.supervised.faults.combination.feature.PassedEntities;
import io.supervised.faults.combination.feature.Permits;
import io.supervised.faults.combination.feature.Queries;
import io.supervised.faults.combination.feature.Reads;
import io.supervised.faults.combination.feature.Refunds;
import io.supervised.faults.combination.feature.Registrations;
import io.supervised.faults.combination.feature.RetriedUnits;
import io.supervised.faults.combination.feature.Rollbacks;
import io.supervised.faults.combination.feature.Rows;
import io.supervised.faults.combination.feature.SelfDeletions;
import io.supervised.faults.combination.feature.Totals;
import io.supervised.faults.combination.feature.UniqueValues;
import io.supervised.faults.combination.feature.Watches;
import io.supervised.faults.combination.feature.WorkflowRuns;
import io.supervised.faults.combination.run.Disturbance;
import io.supervised.faults.combination.run.Feature;
import io.supervised.faults.combination.run.Overlaps;
import io.supervised.faults.combination.run.Plan;
import io.supervised.faults.combination.run.Trial;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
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

  /** They have every set-up and feature, backups of directories and of memory, a rollout on H2, and a kill on PostgreSQL. */
  private static final String FIXED_SEEDS = "2-5,7,206,1251,2650,14808,830409";

  private static final String SEEDS = System.getProperty("combination.seeds", FIXED_SEEDS);
  private static final Duration LONG_RUN =
      Duration.ofMinutes(Long.getLong("combination.minutes", 0));

  private final Overlaps overlaps = new Overlaps(features(), disturbances());

  @TempDir
  Path folder;

  private static List<Feature> features() {
    return List.of(
        AccountTransfers.CALLS,
        AccountTransfers.MESSAGES,
        AccountTransfers.REMINDERS,
        AccountTransfers.ENTITY_UNITS,
        AccountTransfers.MESSAGE_UNITS,
        AccountTransfers.REMINDER_UNITS,
        new BeanUnits(),
        new CreatingUnits(),
        new DurableEvents(),
        new Expiry(),
        new GrowingBatches(),
        new InitialValues(),
        new KeyedBeanUnits(),
        new Jobs(),
        new KeyLimits(),
        new Locks(),
        new Lookups(),
        new NestedCalls(),
        new NestedRefusals(),
        new Overload(),
        new PassedEntities(),
        new Permits(),
        new Queries(),
        new Reads(),
        new Refunds(),
        new Registrations(),
        new RetriedUnits(),
        new Rollbacks(),
        new Rows(),
        new SelfDeletions(),
        new Totals(),
        new UniqueValues(),
        new Watches(),
        new WorkflowRuns());
  }

  private static List<Disturbance> disturbances() {
    return List.of(
        new Backup(),
        new ChildRestart(),
        new Commands(),
        new Drain(),
        new FullRestart(),
        new Kill(),
        new LostCommit(),
        new MemoryPressure(),
        new Move(),
        new NodeRestart(),
        new Passivation(),
        new Rewind(),
        new Rollout(),
        new StoreOutage());
  }

  @TestFactory
  Stream<DynamicTest> the_bank_keeps_its_invariants() {
    assertThat(listed(FIXED_SEEDS).map(seed -> seed % Plan.SET_UPS).distinct())
        .as("the set-ups of the fixed seeds")
        .hasSize(Plan.SET_UPS);
    return (LONG_RUN.isZero() ? listed(SEEDS) : newSeeds())
        .map(seed -> dynamicTest("seed " + seed, () -> run(seed)));
  }

  @AfterEach
  void report_the_overlaps() {
    System.out.println("Requests in flight during each disturbance:\n" + overlaps);
    if (!LONG_RUN.isZero()) {
      assertThat(overlaps.missing()).as("the pairs that have never overlapped").isEmpty();
    }
  }

  private static Stream<Long> listed(String seeds) {
    return Stream.of(seeds.split(",", -1))
        .map(range -> range.split("-", -1))
        .flatMap(ends -> LongStream.rangeClosed(
                Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]))
            .boxed());
  }

  /** Each is chosen when its predecessor has ended. */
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
    return Plan.of(seed, features(), disturbances());
  }

  private void run(long seed) throws IOException {
    Plan plan = planOf(seed);
    System.out.println(plan);
    Instant begin = Instant.now();
    Duration used = processorTime();
    String outcome = "failed";
    try {
      Trial.run(plan, folder, overlaps);
      outcome = "passed";
    } finally {
      System.out.printf(
          "seed %d has %s in %d s, with %d s of processor time; %d pairs are missing%n",
          seed,
          outcome,
          Duration.between(begin, Instant.now()).toSeconds(),
          processorTime().minus(used).toSeconds(),
          overlaps.missing().size());
    }
  }

  private static Duration processorTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }
}
