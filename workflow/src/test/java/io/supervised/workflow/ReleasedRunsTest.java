package io.supervised.workflow;

import static io.supervised.workflow.ReleasedOrder.APPROVAL;
import static io.supervised.workflow.ScriptedRuns.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ReleasedBackup;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.workflow.ReleasedOrder.Environment;
import io.supervised.workflow.ReleasedOrder.Situation;
import io.supervised.workflow.ReleasedOrder.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The runs that the releases stored in each {@link Situation} continue to their ends, and repeat no finished step. */
@Tag("nodes")
@Tag("gate")
@SupervisedCluster(
    nodes = 1,
    settings = {"supervised.admin.port=17760", ReleasedBackup.TOKEN_SETTING, "supervised.segments=4"
    })
@Tag("proves:workflow-stuck")
class ReleasedRunsTest {
  private Workflows workflows;
  private Supervisor supervisor;
  private Environment environment;

  @BeforeEach
  void lookUp(TestCluster cluster) {
    workflows = cluster.node(0).get(Workflows.class);
    supervisor = cluster.node(0).supervisor();
    environment = cluster.node(0).get(Environment.class);
  }

  @AfterEach
  void releaseBlockedSteps() {
    environment.repair();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0b7fe460", "b355b744", "adb286b6"})
  void each_stored_run_continues(String release, TestCluster cluster) throws IOException {
    ReleasedBackup backup =
        new ReleasedBackup(cluster.node(0).get(ClusterSupervisor.class), release, "workflows");
    if (ReleasedBackup.isWriting()) {
      write(backup);
      return;
    }

    environment.removeStep();
    backup.restore();

    awaitSituations();
    assertThat(blockedKeys()).isEqualTo(Files.readAllLines(backup.file("keys")));
    assertThat(supervisor
            .entities(ReleasedOrder.class)
            .query()
            .equalTo("status", WorkflowStatus.STUCK)
            .ids())
        .containsExactlyInAnyOrder("STUCK_BY_BUG", "STUCK_BY_CHANGE", "STUCK_IN_COMPENSATION");
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(backup.command("parked"))
            .containsPattern(
                "\"stuckRuns\":\\[(\\{\"child\":\"released-order/STUCK_\\w+\"},?){3}]"));

    environment.repair();
    run(Situation.COMPLETED)
        .signal(APPROVAL, "key", new Text("a repetition, which is not refused"));
    run(Situation.AWAITING).signal(APPROVAL, "key", new Text("late"));
    run(Situation.STUCK_BY_BUG).resume();
    backup.command("retry", "released-order/STUCK_IN_COMPENSATION", "--parked");
    cluster.awaitDeliveries();
    backup.setAge(ReleasedOrder.WAIT.plusHours(1));

    assertEnds();
    assertThat(Files.readAllLines(backup.file("exports")))
        .hasSameSizeAs(Situation.values())
        .allSatisfy(line ->
            workflows.checkReplay(ReleasedOrder.class, Base64.getDecoder().decode(line)));
  }

  private void write(ReleasedBackup backup) throws IOException {
    Stream.of(Situation.values()).forEach(each -> run(each).start(new Text("tea")));
    awaitBlockedSteps();
    Stream.of(
            Situation.CANCELLING,
            Situation.CANCELLED,
            Situation.STUCK_BY_CHANGE,
            Situation.COMPLETED)
        .forEach(each -> ScriptedRuns.awaitOperation(run(each), "approval"));
    environment.removeStep();
    Stream.of(
            Situation.SIGNAL_IN_JOURNAL,
            Situation.SIGNAL_IN_INBOX,
            Situation.STUCK_BY_CHANGE,
            Situation.COMPLETED)
        .forEach(each -> run(each).signal(APPROVAL, "key", new Text("early")));
    Stream.of(Situation.CANCELLATION_IN_INBOX, Situation.CANCELLING, Situation.CANCELLED)
        .forEach(each -> run(each).cancel());
    awaitSituations();

    backup.write();
    Files.write(backup.file("keys"), blockedKeys());
    Files.write(
        backup.file("exports"),
        Stream.of(Situation.values())
            .map(each -> Base64.getEncoder().encodeToString(run(each).export()))
            .toList());
  }

  private void awaitBlockedSteps() {
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(environment.blockedKeys())
            .containsOnlyKeys(
                Situation.IN_STEP,
                Situation.IN_UNIT,
                Situation.SIGNAL_IN_INBOX,
                Situation.CANCELLATION_IN_INBOX));
  }

  private List<String> blockedKeys() {
    return environment.blockedKeys().entrySet().stream()
        .map(each -> each.getKey() + " " + each.getValue())
        .sorted()
        .toList();
  }

  private void awaitSituations() {
    awaitBlockedSteps();
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(Situation.values())
            .allSatisfy(each -> assertThat(progressOf(each)).isEqualTo(storedProgressOf(each))));
  }

  private String progressOf(Situation situation) {
    RunAccess.Committed stored = new RunAccess(
            supervisor.entities(ReleasedOrder.class),
            supervisor.entities(WorkflowInbox.class),
            situation.name(),
            supervisor.failures())
        .require();
    History history = stored.history();
    History.Entry last = history.operations().get(history.operations().size() - 1);
    // After a restore, the mail of an inbox may precede the step. A cancellation leaves a mark
    // among the signals.
    boolean mayBeDelivered = situation == Situation.SIGNAL_IN_INBOX && !ReleasedBackup.isWriting();
    boolean signalled = !mayBeDelivered
        && !stored.journal().signals.stream().allMatch(Protocol.SentSignal.CANCELLATION::equals);
    return history.status() + " " + last.name() + " " + last.state()
        + (last.attempts() > 0 ? " attempted" : "")
        + (last.time().isBefore(history.started().plus(ReleasedOrder.WAIT)) ? "" : " waiting")
        + (signalled ? " signalled" : "");
  }

  private static String storedProgressOf(Situation situation) {
    return switch (situation) {
      case IN_STEP, SIGNAL_IN_INBOX, CANCELLATION_IN_INBOX -> "RUNNING pack PENDING";
      case IN_UNIT -> "RUNNING take PENDING";
      case RETRYING -> "RUNNING pack PENDING attempted waiting";
      case POSTPONED -> "RUNNING pack PENDING waiting";
      case SLEEPING -> "RUNNING pause PENDING waiting";
      case SIGNAL_IN_JOURNAL -> "RUNNING pause PENDING waiting signalled";
      case AWAITING, TIMING_OUT -> "RUNNING approval PENDING waiting";
      case CANCELLING, COMPENSATING -> "RUNNING refund PENDING attempted waiting";
      case STUCK_BY_BUG -> "STUCK take DONE attempted";
      case STUCK_BY_CHANGE -> "STUCK approval PENDING waiting signalled";
      case STUCK_IN_COMPENSATION -> "STUCK refund PENDING attempted";
      case COMPLETED -> "COMPLETED ship DONE attempted signalled";
      case FAILED -> "FAILED refund DONE attempted";
      case CANCELLED -> "CANCELLED refund DONE attempted";
    };
  }

  private void assertEnds() {
    assertCompleted(Situation.IN_STEP, "unapproved", "pack", "ship");
    assertCompleted(Situation.IN_UNIT, "unapproved", "pack", "ship");
    assertCompleted(Situation.RETRYING, "unapproved", "pack", "ship");
    assertCompleted(Situation.POSTPONED, "unapproved", "pack", "ship");
    assertCompleted(Situation.SLEEPING, "unapproved", "ship");
    assertCompleted(Situation.AWAITING, "late", "ship");
    assertCompleted(Situation.TIMING_OUT, "unapproved", "ship");
    assertCompleted(Situation.SIGNAL_IN_JOURNAL, "early", "ship");
    assertCompleted(Situation.SIGNAL_IN_INBOX, "early", "pack", "ship");
    assertCompleted(Situation.STUCK_BY_BUG, "unapproved", "ship");
    assertCompleted(Situation.STUCK_BY_CHANGE, "early", "ship");
    assertCompleted(Situation.COMPLETED, "early");
    assertCompensated(Situation.CANCELLATION_IN_INBOX, WorkflowStatus.CANCELLED, "pack", "refund");
    assertCompensated(Situation.CANCELLING, WorkflowStatus.CANCELLED, "refund");
    assertCompensated(Situation.CANCELLED, WorkflowStatus.CANCELLED);
    assertCompensated(Situation.COMPENSATING, WorkflowStatus.FAILED, "refund");
    assertCompensated(Situation.STUCK_IN_COMPENSATION, WorkflowStatus.FAILED, "refund");
    assertCompensated(Situation.FAILED, WorkflowStatus.FAILED);
  }

  private void assertCompleted(Situation situation, String approval, String... effects) {
    assertThat(run(situation).result(PATIENCE))
        .as("%s", situation)
        .succeedsWithin(PATIENCE)
        .isEqualTo(new Text("tea paid " + approval));
    assertEnded(situation, WorkflowStatus.COMPLETED, 9, effects);
  }

  private void assertCompensated(Situation situation, WorkflowStatus status, String... effects) {
    Class<? extends Exception> cause =
        status == WorkflowStatus.FAILED ? IOException.class : CancellationException.class;
    assertThatThrownBy(() -> ScriptedRuns.resultOf(run(situation)), "%s", situation)
        .cause()
        .matches(thrown -> thrown instanceof WorkflowFailure failure && failure.causedBy(cause));
    assertEnded(situation, status, 10, effects);
  }

  /** The effects are those since the restore. */
  private void assertEnded(
      Situation situation, WorkflowStatus status, int stock, String... effects) {
    String id = situation.name();
    assertThat(run(situation).history().map(History::status)).as(id).contains(status);
    assertThat(environment.effectsOf(situation)).as(id).containsExactly(effects);
    assertThat(supervisor.entities(Stock.class).get(id).available()).as(id).isEqualTo(stock);
  }

  private WorkflowRun<Text, Text> run(Situation situation) {
    return workflows.of(ReleasedOrder.class, situation.name());
  }
}
