package io.supervised.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.ChildContext;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.Chromium;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestNode;
import io.supervised.workflow.Payments.Receipt;
import jakarta.inject.Inject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SupervisedCluster(
    nodes = 1,
    settings = {"supervised.admin.port=17750", "supervised.admin.token=" + OperatorTest.TOKEN})
@Tag("proves:workflow-stuck")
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
    passivate(child);
    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(command("problems")).contains("workflow-stuck", "delivery-parked", child));
    assertThat(command("parked", "--json")).contains("\"stuckRuns\":[{\"child\":\"" + child);
    assertThat(command("discard", "--all")).contains("SUPV04221", child);
    assertThat(command("discard", "--bean=scripted")).contains("SUPV04221", child);
    for (String which : List.of("--parked", "reminder:workflow-stuck", "reminder:workflow")) {
      assertThat(command("discard", child, which)).contains("SUPV04221");
    }
    command("retry", child, "reminder:workflow");
    command("restart", child);
    awaitProblem("workflow-stuck");
    assertThat(command("deliveries", child)).contains("workflow-stuck", "a bug");
    assertThat(command("inspect", child))
        .contains("STUCK", "SUPV08712", "charge", "DONE", "resume", "cancel");

    command("retry", "--bean=scripted");
    assertStuck("a bug");
    awaitProblem("workflow-stuck");
    deploy(steps -> effect(steps, "charge", "ship"));
    command("act", child, "resume");
    assertEnded(WorkflowStatus.COMPLETED, "charge", "ship");
    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(command("problems")).doesNotContain("workflow-stuck", "delivery-parked"));
  }

  @Test
  void an_operator_resumes_in_bulk_and_cancels() {
    playUntilStuck();
    deploy(steps -> effect(steps, "charge"));
    command("retry", "--bean=scripted");
    assertEnded(WorkflowStatus.COMPLETED, "charge");
    assertThat(command("act", "scripted/" + id, "cancel")).contains("SUPV07215", "none");

    playUntilStuck();
    command("act", "scripted/" + id, "cancel");
    assertEnded(WorkflowStatus.CANCELLED, "charge", "refund");

    play(steps -> steps.sleep("pause", DAY));
    assertThat(command("discard", "scripted/" + id, "reminder:workflow")).contains("SUPV04221");
    command("retry", "scripted/" + id, "reminder:workflow");
    assertThat(history().status()).isEqualTo(WorkflowStatus.RUNNING);
    cluster.advanceTime(DAY.multipliedBy(2));
    assertEnded(WorkflowStatus.COMPLETED);
    assertThat(command("inspect", "scripted/none")).contains("SUPV");
    assertThat(command("inspect", "stock/tea")).contains("Operable");
    assertThat(stocks.count()).isZero();
  }

  @Test
  void a_stuck_run_is_listed_on_another_node_and_after_its_node_has_left() {
    playUntilStuck();
    String child = "scripted/" + id;
    TestNode other = cluster.start();
    command("move", child, other.name());
    await().atMost(PATIENCE).until(() -> cluster.nodeOf(child).equals(other));
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(command("parked", "--json")).contains("stuckRuns"));
    assertThat(command("discard", child, "--parked")).contains("SUPV04221");

    passivate(child);
    other.stop();
    awaitProblem("workflow-stuck");
  }

  @Test
  void the_stuck_runs_of_all_nodes_are_one_problem() {
    TestNode other = cluster.start();
    for (TestNode host : List.of(cluster.node(0), other)) {
      playUntilStuck();
      command("move", "scripted/" + id, host.name());
    }

    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(command("problems", "--json"))
            .containsOnlyOnce("\"kind\":\"workflow-stuck\"")
            .contains("\"reportedBy\":\"node-0, node-1\"", "stuck workflow runs is 2"));
  }

  @Test
  void a_run_whose_reminder_an_earlier_release_has_discarded_is_resumed() {
    WorkflowRun<String, String> stalled = workflows.of(Nudging.class, "stalled");
    stalled.start("");
    cluster.awaitDeliveries();
    command("discard", "nudging/stalled", "--parked");
    cluster.node(0).supervisor().entities(Nudging.class).get("stalled").loseReminder();
    cluster.advanceTime(DAY.multipliedBy(2));
    assertThat(command("act", "nudging/stalled", "resume")).doesNotContain("SUPV");
    assertThat(resultOf(stalled)).isEqualTo("done");
  }

  /** Has a parked reminder of its own while it sleeps. */
  @SupervisedEntity
  public static class Nudging extends Workflow<String, String> {
    @Inject
    ChildContext self;

    @Override
    protected String run(Steps steps, String input) {
      steps.run("remind", key -> self.remind("nudge", Duration.ZERO, "nudge"));
      steps.sleep("pause", DAY);
      return "done";
    }

    @Receive
    public void nudge(String message) {
      throw new ArithmeticException(message);
    }

    public void loseReminder() {
      self.cancelReminder("workflow");
    }
  }

  @Test
  void a_parked_delivery_of_a_step_is_no_stuck_run_and_can_be_discarded() {
    workflows.of(Nudging.class, "1").start("");
    awaitProblem("delivery-parked");
    assertThat(command("problems")).doesNotContain("workflow-stuck");
    passivate("nudging/1");
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(command("problems"))
            .contains("delivery-parked")
            .doesNotContain("workflow-stuck"));
    assertThat(command("discard", "--bean=nudging", "--json"))
        .contains("\"complete\":true", "\"deliveries\":1");
    assertThat(command("terminate-entities", "nudging", "--yes")).contains("SUPV04224");
  }

  @Test
  void the_mail_of_an_inbox_is_neither_discarded_nor_edited(@TempDir Path folder)
      throws IOException {
    CountDownLatch release = new CountDownLatch(1);
    start(steps -> {
      steps.run("busy", key -> {
        effects.add("busy");
        release.await();
      });
      effect(steps, steps.await("go", GO, DAY).orElseThrow());
    });
    Supervisor supervisor = cluster.node(0).supervisor();
    String inbox = "supervised-workflow-inbox/"
        + supervisor
            .entities(Scripted.class)
            .read(id, RunAccess.Committed.class)
            .orElseThrow()
            .journal()
            .run;
    try {
      await().atMost(PATIENCE).until(() -> effects.contains("busy"));
      run.signal(GO, "key", "ship");
      String mail = command("deliveries", inbox).replaceFirst("(?s).*(message:\\S+).*", "$1");
      assertThat(command("discard", inbox, mail)).contains("SUPV04222", id);
      assertThat(edit(folder, inbox, "\"ship\"", "\"other\"")).contains("SUPV04223");
    } finally {
      release.countDown();
    }
    assertEnded(WorkflowStatus.COMPLETED, "busy", "ship");
    assertThat(command("terminate", inbox)).contains("SUPV04225");
  }

  @Test
  void an_edit_repairs_a_run_but_cannot_hide_or_stall_it(@TempDir Path folder) throws IOException {
    play(steps -> {
      effect(steps, "ship " + Integer.parseInt(steps.call("count", key -> "two")));
      steps.sleep("pause", DAY);
    });
    String child = "scripted/" + id;
    assertThat(edit(folder, child, "\"STUCK\"", "\"RUNNING\"")).contains("SUPV04223");
    assertThat(edit(folder, child, "(\"blockage\": *)\\{[^}]*}", "$1null")).contains("SUPV04223");
    assertThat(edit(folder, child, "(\"attempts\": *)1", "$12")).doesNotContain("SUPV");
    assertThat(edit(folder, child, "\"two\"", "\"2\"")).doesNotContain("SUPV");
    awaitProblem("workflow-stuck");
    command("act", child, "resume");
    awaitOperation(run, "pause");
    assertThat(effects).containsExactly("ship 2");

    assertThat(edit(folder, child, "\"PENDING\"", "\"DONE\"")).contains("SUPV04223");
    assertThat(edit(folder, child, "\"2\"", "\"02\"")).doesNotContain("SUPV");
    assertThat(command("terminate", child)).contains("SUPV04224");
  }

  private String edit(Path folder, String child, String pattern, String replacement)
      throws IOException {
    String state = command("state", child);
    assertThat(state).containsPattern(pattern);
    Path file =
        Files.writeString(folder.resolve("state.json"), state.replaceFirst(pattern, replacement));
    return command("replace-state", child, file.toString());
  }

  private void passivate(String child) {
    cluster.elapse(Duration.ofHours(1));
    await().atMost(PATIENCE).until(() -> cluster.node(0).supervisor().isPassivated(child));
  }

  private void awaitProblem(String kind) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(command("problems")).contains(kind));
  }

  @Test
  @Tag("processes")
  void the_page_shows_the_steps_and_cancels(@TempDir Path profile) throws IOException {
    assumeTrue(Chromium.executable().isPresent(), "needs chromium on the PATH, or -Dchromium=FILE");
    playUntilStuck();
    try (Chromium page = new Chromium(profile)) {
      page.open(cluster.node(0).get(ClusterSupervisor.class).adminUrl().orElseThrow(), TOKEN);
      page.awaitText("#problems tr:nth-child(2)", "workflow-stuck");
      page.awaitText("#stuck", id);
      page.screenshot(Path.of("target/screenshots/stuck-runs.png"));
      page.click("#stuck button");
      page.awaitText("#view-facts", "STUCK");
      page.awaitText("#child-deliveries", "reminder:workflow-stuck", "Retry");
      assertThat(page.evaluate("document.getElementById('child').innerText"))
          .doesNotContain("Discard");
      page.awaitText("#child-view", "STUCK", "a bug", "charge", "Resume");
      page.screenshot(Path.of("target/screenshots/stuck-run.png"));
      page.evaluate("window.confirm = () => true; ''");
      page.click("#view-actions [value=cancel]");
      page.awaitText("#child-view", "CANCELLED", "refund");
      assertThat(page.awaitText("#child-facts", "Node")).doesNotContain("active");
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
