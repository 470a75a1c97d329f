package io.supervised.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.admin.StatusReport.Row;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProblemRankingTest {

  private static final Instant NOW = Instant.parse("2026-12-30T06:00:00Z");

  private static Row problem(String kind, String node, String time, String message) {
    return new Row(kind, node, 1, Instant.parse("2026-12-" + time + ":30Z"), message);
  }

  @Test
  void outages_come_first_and_risks_last_with_unlisted_kinds_in_between() {
    assertThat(Stream.of("tie-breaker-failing", "of-a-newer-node", "store-failing", "no-quorum")
            .map(kind -> problem(kind, "north", "30T05:08", ""))
            .sorted(ProblemRanking.MOST_SEVERE_FIRST))
        .extracting(Row::kind)
        .containsExactly("no-quorum", "store-failing", "of-a-newer-node", "tie-breaker-failing");
  }

  @Test
  void an_unreachable_database_is_named_instead_of_its_consequences() {
    List<Row> problems = List.of(
        problem("no-quorum", "north", "30T05:10", "SUPV01162: No quorum"),
        problem("store-failing", "south", "30T05:09", "SUPV00424: Refused (SQLState 08001)"),
        problem("discovery-failing", "north", "30T05:08", "Refused"));
    assertThat(ProblemRanking.summary(problems, NOW))
        .contains("The database is unreachable since 05:08 UTC (reported by north, south).");
  }

  @Test
  void any_other_summary_is_the_fact_of_the_most_severe_problem() {
    List<Row> problems = List.of(
        problem("store-rejected-rows", "north", "29T04:00", "Child '(SQLState 08001)'"),
        problem("start-failing", "north", "29T04:00", "Its own database (SQLState 08001)"),
        problem("store-failing", "north", "29T05:08", "SUPV00424: Disk at 10.0.0.1 full. Act"));
    assertThat(ProblemRanking.summary(problems, NOW))
        .contains("Disk at 10.0.0.1 full (since 2026-12-29 05:08 UTC).");
    Row job = problem(
        "scheduled-run-failed",
        "north",
        "30T05:08",
        "A run failed (java.lang.Error: No. Way). Act");
    assertThat(ProblemRanking.summary(List.of(job), NOW))
        .contains("A run failed (since 05:08 UTC).");
    assertThat(ProblemRanking.summary(List.of(), NOW)).isEmpty();
  }
}
