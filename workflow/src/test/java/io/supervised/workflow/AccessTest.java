package io.supervised.workflow;

import static io.supervised.workflow.WorkflowStatus.COMPLETED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.supervised.CallDeniedException;
import io.supervised.CallerIdentity;
import io.supervised.IdempotencyKey;
import io.supervised.NoSuchChildException;
import io.supervised.Secret;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.UnitOfWork;
import io.supervised.cdi.transaction.UnitReceipt;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.event.Durable;
import io.supervised.event.EntityEnded;
import io.supervised.junit.SupervisedCluster;
import io.supervised.spi.ValueCodec;
import io.supervised.workflow.Protocol.RunCommand;
import io.supervised.workflow.Protocol.SentSignal;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests who can reach a run and its values, and what becomes of the requests to it. */
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      Workflows.class,
      Scripted.class,
      Stock.class,
      AccessTest.Payout.class,
      AccessTest.Purchase.class,
      AccessTest.Office.class,
      AccessTest.Archive.class
    },
    settings = {
      "supervised.bean.scripted.shutdown-timeout=100ms",
      "supervised.admin.port=17756",
      "supervised.admin.token=" + OperatorTest.TOKEN
    })
@Tag("proves:workflow-access")
class AccessTest extends ScriptedRuns {

  private static final List<String> ENDED = new CopyOnWriteArrayList<>();

  record Card(String holder, @Secret String number) {}

  @SupervisedEntity
  public static class Payout extends Workflow<String, String> {
    @Override
    @RolesAllowed("finance")
    protected String run(Steps steps, String input) {
      return steps.await("approval", GO, DAY).orElseThrow();
    }
  }

  @SupervisedEntity
  public static class Purchase extends Workflow<Card, List<Card>> {
    static final Signal<Card> OTHER = new Signal<>("other", Card.class);

    @Override
    protected List<Card> run(Steps steps, Card card) {
      Card token = steps.call("tokenize", key -> new Card("Ada", "result"));
      String holder = steps.call("holder", key -> "Bbo");
      steps.await("go", GO, DAY);
      return List.of(
          card, token, steps.await("other", OTHER, DAY).orElseThrow(), new Card(holder, ""));
    }
  }

  @ApplicationScoped
  public static class Office {
    @UnitOfWork
    public Card issue(@IdempotencyKey String key) {
      return new Card("Ada", "issued");
    }
  }

  /** Has no scope, so the tests that discover their beans run without it. */
  public static class Archive {
    void ended(@Observes @Durable EntityEnded ended) {
      ENDED.add(ended.id());
    }
  }

  @Test
  void every_operation_needs_the_roles_of_the_method() {
    CallerIdentity caller = cluster.node(0).get(CallerIdentity.class);
    WorkflowRun<String, String> payout = workflows.of(Payout.class, "1");
    List<ThrowingCallable> operations = List.of(
        () -> payout.start(""),
        () -> payout.signal(GO, "key", "paid"),
        payout::cancel,
        payout::resume,
        payout::history,
        payout::export,
        () -> workflows.query(Payout.class),
        () -> supervisor().entities(Payout.class).count(),
        () -> supervisor().entities(Payout.class).ifExists("1"),
        () -> supervisor().entities(Payout.class).delete("1"));
    Runnable assertDenied = () -> assertThat(operations)
        .allSatisfy(each -> assertThatThrownBy(each).isInstanceOf(CallDeniedException.class));

    assertDenied.run();
    assertThatThrownBy(() -> resultOf(payout)).hasCauseInstanceOf(CallDeniedException.class);
    caller.runAs("ada", Set.of("finance"), () -> {
      assertThat(payout.start("")).isTrue();
      payout.signal(GO, "key", "paid");
      assertThat(resultOf(payout)).isEqualTo("paid");
      assertThat(payout.history()).isPresent();
      assertThat(payout.export()).isNotEmpty();
      assertThat(workflows.query(Payout.class).count()).isOne();
    });
    caller.runAs("bob", Set.of("clerk"), assertDenied::run);
    assertThatThrownBy(() -> resultOf(payout)).hasCauseInstanceOf(CallDeniedException.class);
    assertThat(command("inspect", "payout/1")).contains("COMPLETED");
  }

  @Test
  void an_operator_lists_and_cancels_a_restricted_run() {
    CallerIdentity caller = cluster.node(0).get(CallerIdentity.class);
    WorkflowRun<String, String> payout = workflows.of(Payout.class, "unwanted");
    caller.runAs("ada", Set.of("finance"), () -> payout.start(""));
    cluster.awaitDeliveries();

    assertThat(command("workflows")).contains("payout");
    command("act", "payout/unwanted", "cancel");

    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> assertThat(command("inspect", "payout/unwanted")).contains("CANCELLED"));
    assertThat(caller.callAs(
            "ada", Set.of("finance"), () -> supervisor().entities(Payout.class).delete("unwanted")))
        .isTrue();
  }

  @Test
  void the_values_of_a_run_are_masked_and_survive_an_edit(@TempDir Path directory)
      throws IOException {
    WorkflowRun<Card, List<Card>> purchase = workflows.of(Purchase.class, "1");
    purchase.start(new Card("Ada", "input"));
    purchase.signal(Purchase.OTHER, "key", new Card("Ada", "signal"));
    cluster.awaitDeliveries();
    maskedState("supervised-workflow-inbox/" + inboxOf(Purchase.class, "1"));
    Path edited = Files.writeString(
        directory.resolve("state"), maskedState("purchase/1").replace("Bbo", "Bob"));

    command("replace-state", "purchase/1", edited.toString());
    purchase.signal(GO, "key", "go");

    assertThat(resultOf(purchase))
        .containsExactly(
            new Card("Ada", "input"),
            new Card("Ada", "result"),
            new Card("Ada", "signal"),
            new Card("Bob", ""));
    maskedState("purchase/1");
  }

  @Test
  void the_result_of_a_keyed_unit_is_masked() {
    cluster.node(0).get(Office.class).issue("key");
    maskedState("supervised-unit-key/"
        + supervisor().entities(UnitReceipt.class).ids().findAny().orElseThrow());
  }

  /** Returns the state of a child, and asserts that it has placeholders and no Base64. */
  private String maskedState(String child) {
    String state = command("state", child);
    assertThat(state).contains("<serialized:").doesNotContainPattern("\"[A-Za-z0-9+/=]{60,}\"");
    return state;
  }

  @Test
  void a_repeated_start_does_not_wait_for_a_step() {
    CountDownLatch release = startBlocked();
    try {
      assertThat(run.start("again")).isFalse();
    } finally {
      release.countDown();
    }
  }

  @Test
  void mail_for_a_deleted_run_is_dropped_without_another_end() {
    play(steps -> steps.sleep("wait", DAY));
    UUID inbox = inboxOf(Scripted.class, id);
    supervisor().entities(Scripted.class).delete(id);

    WorkflowInbox late = supervisor().entities(WorkflowInbox.class).get(inbox);
    late.post("scripted/" + id, new SentSignal(GO.name(), "key", "go"));
    late.post("scripted/" + id, RunCommand.CANCEL);
    cluster.awaitDeliveries();

    assertThat(ENDED).containsOnlyOnce(id);
    assertThat(command("deliveries", "supervised-workflow-inbox/" + inbox)).doesNotContain(id);
  }

  @Test
  void a_replacement_forgets_the_later_mail_of_restored_runs_only(@TempDir Path directory) {
    String file = directory.resolve("backup").toString();
    CountDownLatch releaseBusy = startBlocked();
    WorkflowRun<String, Object> busy = run;
    start(steps -> steps.await("go", GO, DAY));
    WorkflowRun<String, Object> signalled = run;
    command("backup", file);
    busy.cancel();
    signalled.signal(GO, "key", "go");
    resultOf(signalled);
    CountDownLatch releaseNewer = startBlocked();
    run.signal(GO, "key", "go");

    String output = command("restore", file, "--replace");
    releaseBusy.countDown();
    releaseNewer.countDown();

    assertThat(output).contains("is 1, including [scripted/" + id + "]");
    busy.signal(GO, "key", "go");
    signalled.signal(GO, "key", "go");
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(List.of(busy, signalled, run))
            .extracting(each -> each.history().orElseThrow().status())
            .containsOnly(COMPLETED));
  }

  @Test
  void the_copy_of_a_refusal_tells_an_unknown_run_from_an_ended_one() {
    play(steps -> {});
    assertThat(copyOfRefusal(run)).isInstanceOf(RunNotActiveException.class).hasNoCause();
    assertThat(copyOfRefusal(workflows.of(Scripted.class, "unknown")))
        .isInstanceOf(RunNotActiveException.class)
        .hasCauseInstanceOf(NoSuchChildException.class);
  }

  private IllegalStateException copyOfRefusal(WorkflowRun<?, ?> inactive) {
    ValueCodec codec = supervisor().codec(Scripted.class);
    return (IllegalStateException)
        codec.decode(codec.encode(catchThrowable(() -> inactive.signal(GO, "key", "go"))));
  }

  /** Starts a run that stays in a step until the latch opens, and then awaits a signal. */
  private CountDownLatch startBlocked() {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    start(steps -> {
      steps.run("slow", key -> {
        begun.countDown();
        release.await();
      });
      steps.await("go", GO, DAY);
    });
    await().atMost(PATIENCE).until(() -> begun.getCount() == 0);
    return release;
  }

  private UUID inboxOf(Class<?> workflow, String runId) {
    return supervisor()
        .entities(workflow)
        .read(runId, RunAccess.Committed.class)
        .orElseThrow()
        .journal()
        .run;
  }

  private Supervisor supervisor() {
    return cluster.node(0).supervisor();
  }

  private String command(String... words) {
    List<String> arguments = new ArrayList<>(List.of(words));
    arguments.add(
        "--url=" + cluster.node(0).get(ClusterSupervisor.class).adminUrl().orElseThrow());
    arguments.add("--token=" + OperatorTest.TOKEN);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, UTF_8);
    int exit = CommandRunner.run(false, stream, stream, arguments.toArray(String[]::new));
    assertThat(exit).as("%s", output).isZero();
    return output.toString(UTF_8);
  }
}
