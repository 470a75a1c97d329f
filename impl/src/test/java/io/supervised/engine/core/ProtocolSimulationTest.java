package io.supervised.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Campaign.Result;
import io.supervised.engine.core.Plan.Family;
import io.supervised.engine.testing.SimulationSize;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

@Isolated("it keeps all cores busy")
@Tag("proves:one-node")
@Tag("proves:takeover")
@Tag("proves:quorum-loss")
@Tag("proves:tokens")
@Tag("proves:node-events")
@Tag("proves:operations")
@Tag("simulation")
class ProtocolSimulationTest {

  private static final long SCHEDULES = Long.getLong("schedules", SimulationSize.of(50_000));
  private static final long FIRST = Long.getLong("schedules.first", 0);
  private static final int THREADS = 2;

  @Test
  void no_fault_schedule_duplicates_or_permanently_loses_a_child() {
    assertAllGood(Campaign.run(seed -> Plan.of(atEitherLevel(seed)), FIRST, SCHEDULES, THREADS));
  }

  @ParameterizedTest
  @EnumSource(Family.class)
  void no_schedule_of_a_targeted_family_violates_an_invariant(Family family) {
    int schedules = SimulationSize.of(family.cutsLinks() ? 500 : 2_000);
    assertAllGood(
        Campaign.run(seed -> Plan.of(atEitherLevel(seed), family), FIRST, schedules, THREADS));
  }

  /** Blocks of schedules alternate between nodes that report their links and nodes that do not. */
  private static long atEitherLevel(long seed) {
    return seed / 16 % 2 == 0 ? Plan.FIRST_WITH_LINKS + seed : seed;
  }

  /** Schedules that failed once, in long campaigns. */
  static List<Plan> failedOnce() {
    return List.of(
        // a new incarnation waited for the removal of its previous one, and triggered a series of
        // epochs that could not admit it
        Plan.of(237801L, Family.JOINERS).keeping(0, 1, 2, 3, 4, 5),
        // the later partition's leader was dead, and no other member notified the earlier one
        Plan.of(314800L, Family.AVAILABLE),
        // a newly bootstrapped cluster wrote an entry of which a hung node had a later operation
        Plan.of(216735L, Family.REGISTRY),
        // two voters on a first epoch joined a previous cluster, whose decision arrived late
        Plan.of(1064362L, Family.ANY),
        Plan.of(1092309L, Family.FOUNDING),
        // a node kept requesting a merge from a dead leader
        Plan.of(1230518L, Family.AVAILABLE),
        // a node that was evicted before it learned of its admission rejoined, and stayed a ghost
        Plan.of(1355143L, Family.REGISTRY).keeping(2),
        // the only in-sync member left before the newcomer had received any data
        Plan.of(2610926L, Family.REGISTRY),
        // the epoch listed no in-sync member, and a non-voter never learned of one
        Plan.of(47029L, Family.UNLISTED),
        // newcomers took the only in-sync node for dead when it began a new incarnation
        Plan.of(52L, Family.CASCADE).keeping(0, 2),
        // a delayed request of a refused node retired the list that two hosts still had
        Plan.of(1039320L, Family.RELISTING).keeping(4),
        // members of the earlier partition asked only the leader, so the others never reported a
        // link
        Plan.of(1000000098L, Family.AVAILABLE).keeping(),
        // a returning node counted as in sync during its transfer, and won the next partition
        Plan.of(1000001006L, Family.REGISTRY).keeping(),
        Plan.of(1000001356L, Family.REGISTRY).keeping(0, 9),
        // the only source of a returning node left, and another partition merged during the
        // transfer
        Plan.of(1000000171L, Family.REGISTRY).keeping(1, 2, 3, 7, 13, 14, 15, 16, 17, 18, 23, 25));
  }

  @ParameterizedTest
  @MethodSource("failedOnce")
  void schedules_that_once_failed_pass(Plan plan) {
    assertThat(Schedule.run(plan).violation()).isNull();
  }

  @ParameterizedTest
  @EnumSource(Family.class)
  void a_schedule_runs_the_same_way_each_time(Family family) {
    for (long seed = 0; seed < Math.min(20, SimulationSize.of(200)); seed++) {
      Plan plan = Plan.of(seed, family);
      assertThat(Schedule.run(plan)).as(plan.asCode()).isEqualTo(Schedule.run(plan));
    }
  }

  /** A failing schedule is shrunk first, and shown as the code that runs it again. */
  private static void assertAllGood(Result result) {
    System.out.println(result);
    assertThat(result.violations()).as(result.firstFailure()).isEmpty();
  }
}
