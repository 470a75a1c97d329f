package io.supervised.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.TestPorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A short campaign against real processes. */
@Tag("proves:one-node")
@Tag("proves:quorum-loss")
@Tag("proves:tokens")
@Tag("proves:state")
@Tag("processes")
class CampaignTest {

  private final ByteArrayOutputStream told = new ByteArrayOutputStream();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path results;

  private CampaignTotals run(String... more) throws IOException, InterruptedException {
    Stream<String> always = Stream.of(
        "--results=" + results,
        "--port=" + TestPorts.draw(),
        "--patience=180000",
        "--silence=60000"); // the machine may be busy
    String[] arguments = Stream.concat(always, Stream.of(more)).toArray(String[]::new);
    return new Campaign(
            CampaignOptions.parse(arguments), new PrintStream(told, true, StandardCharsets.UTF_8))
        .run();
  }

  private String told() {
    return told.toString(StandardCharsets.UTF_8);
  }

  @Test
  void ten_faults_of_all_kinds_break_no_promise() throws IOException, InterruptedException {
    CampaignTotals totals =
        run("--seeds=1-2", "--faults=5", "--lease=1000", "--gap=2000", "--calm=1000");
    System.out.println(told()); // says what was skipped on this machine, and why
    assertThat(totals.isGreen()).as(told()).isTrue();
    assertThat(told())
        .contains("2 schedules, 10 faults, 0 children lost")
        .containsPattern("\\d{3,} increments acknowledged.*, 0 increments lost, 0 doubled");
    assertThat(results).isEmptyDirectory();
  }

  @Test
  void partitioned_state_survives_a_kill_and_a_pause() throws IOException, InterruptedException {
    CampaignTotals totals = run(
        "--replicas=2",
        "--seeds=1",
        "--children=6",
        "--kinds=kill",
        "--faults=2",
        "--lease=1000",
        "--gap=1000",
        "--calm=1000",
        "--explain=no");
    assertThat(totals.isGreen()).as(told()).isTrue();
    assertThat(told())
        .contains("2 replicas")
        .containsPattern("\\d{2,} increments acknowledged.*, 0 increments lost, 0 doubled");
  }

  @Test
  void without_namespaces_it_says_what_it_skips() throws IOException, InterruptedException {
    CampaignTotals totals = run(
        "--mode=processes",
        "--seeds=1",
        "--nodes=2",
        "--children=6",
        "--kinds=kill",
        "--faults=2",
        "--gap=1000",
        "--calm=1000");
    assertThat(totals.isGreen()).as(told()).isTrue();
    assertThat(told())
        .contains("all faults of the network are skipped")
        .contains("seed 1      green  2 faults", "explain names ")
        .containsPattern("(?s)silences after.*\\R +kill(/launch)? +\\d");
  }

  @Test
  void a_cluster_that_does_not_come_to_rest_is_red_and_its_files_stay()
      throws IOException, InterruptedException {
    CampaignTotals totals =
        run("--mode=processes", "--seeds=1", "--nodes=1", "--children=2", "--patience=0");
    assertThat(totals.isGreen()).isFalse();
    assertThat(told()).contains("RED").contains("n1#1 has not joined").contains("seeds [1]");
    assertThat(results.resolve("seed-1").resolve("report.txt")).exists();
  }
}
