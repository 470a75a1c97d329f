package io.supervised.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.Chromium;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.junit.SupervisedCluster;
import io.supervised.workflow.Payments.Receipt;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SupervisedCluster(
    nodes = 1,
    settings = {"supervised.admin.port=17750", "supervised.admin.token=" + OperatorTest.TOKEN})
class OperatorTest extends ScriptedRuns {

  static final String TOKEN = "only-for-operators";
  private static final Path STORED = Path.of("src/test/resources/io/supervised/workflow");

  private void playUntilStuck() {
    play(steps -> {
      steps.onFailure(() -> effect(steps, "refund"));
      effect(steps, "charge");
      throw new ArithmeticException("a bug");
    });
  }

  @Test
  void an_operator_finds_reads_and_resumes_a_passivated_stuck_run() {
    playUntilStuck();
    String child = "scripted/" + id;
    command("discard", "--all");
    cluster.elapse(Duration.ofHours(25));
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(command("problems")).contains("delivery-parked", child));
    assertThat(command("deliveries", child)).contains("workflow-stuck", "a bug");
    assertThat(command("inspect", child))
        .contains("STUCK", "SUPV08712", "charge", "DONE", "resume", "cancel");

    command("retry", "--bean=scripted");
    assertStuck("a bug");
    deploy(steps -> effect(steps, "charge", "ship"));
    command("act", child, "resume");
    assertEnded(WorkflowStatus.COMPLETED, "charge", "ship");
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(command("problems")).doesNotContain("delivery-parked"));
  }

  @Test
  void an_operator_resumes_in_bulk_and_cancels() {
    playUntilStuck();
    deploy(steps -> effect(steps, "charge"));
    command("retry", "--bean=scripted");
    assertEnded(WorkflowStatus.COMPLETED, "charge");
    assertThat(command("act", "scripted/" + id, "cancel")).contains("action", "[]");

    playUntilStuck();
    command("act", "scripted/" + id, "cancel");
    assertEnded(WorkflowStatus.CANCELLED, "charge", "refund");

    play(steps -> steps.sleep("pause", DAY));
    command("discard", "scripted/" + id, "reminder:workflow");
    cluster.advanceTime(DAY.multipliedBy(2));
    command("act", "scripted/" + id, "resume");
    assertEnded(WorkflowStatus.COMPLETED);
    assertThat(command("inspect", "scripted/none")).contains("SUPV");
    assertThat(command("inspect", "stock/tea")).contains("Operable");
    assertThat(stocks.count()).isZero();
  }

  @Test
  @Tag("processes")
  void the_page_shows_the_steps_and_cancels(@TempDir Path profile) throws IOException {
    assumeTrue(Chromium.executable().isPresent(), "needs chromium on the PATH, or -Dchromium=FILE");
    playUntilStuck();
    try (Chromium page = new Chromium(profile)) {
      page.open(cluster.node(0).get(ClusterSupervisor.class).adminUrl().orElseThrow()
          + "#scripted%2F" + id);
      page.awaitText("#child-view", "STUCK", "a bug", "charge", "Resume");
      page.screenshot(Path.of("target/screenshots/stuck-run.png"));
      page.evaluate(
          "sessionStorage.setItem('token', '" + TOKEN + "'); window.confirm = () => true; ''");
      page.click("#view-actions [value=cancel]");
      page.awaitText("#child-view", "CANCELLED", "refund");
      assertThat(page.errors()).isEmpty();
    }
  }

  /** The files have a run of this workflow that waits for its last signal. Never write them again. */
  @SupervisedEntity
  public static class Stored extends Workflow<Receipt, String> {
    static final Signal<Receipt> PAID = new Signal<>("paid", Receipt.class);

    @Override
    protected String run(Steps steps, Receipt input) {
      List<Object> seen = new ArrayList<>(List.of(input.key(), steps.changed("guard")));
      seen.add(steps.call("call", key -> List.of(new Receipt("result"))).get(0).key());
      seen.add(steps.unit("unit", () -> 7L));
      try {
        steps.run("failing", Retry.NEVER, key -> {
          throw new IOException("down");
        });
      } catch (WorkflowFailure failure) {
        seen.add(failure.getMessage() + " " + failure.causedBy(IOException.class));
      }
      steps.sleep("sleep", Duration.ZERO);
      seen.add(steps
          .await("timeout", new Signal<>("never", String.class), Duration.ZERO)
          .isPresent());
      seen.add(steps.await("last", GO, ChronoUnit.FOREVER.getDuration()).orElseThrow());
      seen.add(steps.await("buffered", PAID, DAY).orElseThrow().key());
      return seen.toString();
    }
  }

  @Test
  void a_stored_journal_is_replayed_and_continued() throws IOException {
    assertThat(command("restore", STORED.resolve("first.backup").toString(), "--json"))
        .contains("\"restored\":2");
    workflows.checkReplay(Stored.class, Files.readAllBytes(STORED.resolve("first.journal")));
    WorkflowRun<Receipt, String> stored = workflows.of(Stored.class, "1");
    stored.signal(GO, "key", "go");
    assertThat(resultOf(stored)).isEqualTo("[input, true, result, 7, down true, false, go, early]");
  }

  private String command(String... words) {
    List<String> arguments = new ArrayList<>(List.of(words));
    arguments.add(
        "--url=" + cluster.node(0).get(ClusterSupervisor.class).adminUrl().orElseThrow());
    arguments.add("--token=" + TOKEN);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, UTF_8);
    CommandRunner.run(false, stream, stream, arguments.toArray(String[]::new));
    return output.toString(UTF_8);
  }
}
