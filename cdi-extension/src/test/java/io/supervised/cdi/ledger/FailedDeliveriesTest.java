package io.supervised.cdi.ledger;

import static io.supervised.cdi.ledger.Saver.probe;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildSpec;
import io.supervised.NoSuchChildException;
import io.supervised.OutboxFullException;
import io.supervised.QuorumLostException;
import io.supervised.Reminder;
import io.supervised.cdi.Application;
import io.supervised.cdi.LogBook;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.MailboxTask;
import io.supervised.engine.child.delivery.DeliveryOperations;
import io.supervised.engine.ledger.PendingDelivery;
import io.supervised.engine.testing.TestPorts;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Undeliverable messages, a child's own termination, full outboxes and large backlogs, mostly on one node with a store. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:reliability")
class FailedDeliveriesTest {

  private static final int PORT = TestPorts.draw();

  @TempDir
  static Path store;

  private static Application app;

  @BeforeAll
  static void start() {
    app = Application.start(
        PORT,
        Map.of("supervised.node.name", "one", "supervised.store.path", store.toString()),
        Saver.class,
        Saver.Branch.class,
        Saver.Worker.class);
  }

  @AfterAll
  static void stop() {
    app.close();
  }

  @AfterEach
  void resetClock() {
    setClock(Duration.ZERO);
  }

  private static void setClock(Duration ahead) {
    DeliveryControl.probe(app.supervisor())
        .orElseThrow()
        .useClock(Clock.offset(Clock.systemUTC(), ahead));
  }

  private static void reject() {
    throw new IllegalStateException("rejected");
  }

  private static Saver saver(String name) {
    return app.supervisor().child(Saver.class, name).proxy();
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(SOON).pollInterval(Duration.ofMillis(10)).until(condition);
  }

  private static void awaitBalance(String name, int expected) {
    await()
        .atMost(SOON)
        .ignoreException(NoSuchChildException.class)
        .untilAsserted(() -> assertThat(saver(name).balance()).isEqualTo(expected));
  }

  private static void awaitProblem(String id, String child) {
    eventually(() -> app.supervisor().problems().all().stream()
        .anyMatch(each -> each.message().contains(id) && each.message().contains(child)));
  }

  private static List<PendingDelivery> pending(String name) {
    return new DeliveryOperations(probe(name).activation).list();
  }

  private static void awaitParked(String name, int count) {
    eventually(() -> pending(name).stream().filter(PendingDelivery::parked).count() == count);
  }

  private static int operate(
      String name, Function<DeliveryOperations, DeliveryOperations.Bulk> operation) {
    DeliveryOperations deliveries = new DeliveryOperations(probe(name).activation);
    return MailboxTask.submit(deliveries.child(), () -> operation.apply(deliveries))
        .result()
        .join()
        .orElseThrow()
        .count();
  }

  private static boolean exists(String name) {
    return app.supervisor().find(name).isPresent();
  }

  /** Restarts a sender while its receiver handles a message, so that the sender never learns the outcome. */
  private static void loseAcknowledgement(String sender, String receiver, Runnable inHandler) {
    probe(receiver).inHandler = () -> {
      probe(receiver).gate.join();
      inHandler.run();
    };
    saver(sender).pay(receiver, 5, 1, true);
    eventually(() -> probe(receiver).runs.get() > 0);
    var before = probe(sender).activation;
    app.supervisor().restartChild(sender);
    eventually(() -> probe(sender).activation != before);
    probe(receiver).gate.complete(null);
  }

  @Test
  void a_rejected_message_and_one_to_a_missing_child_are_refunded_once() {
    probe("refuser").inHandler = FailedDeliveriesTest::reject;
    saver("payer").pay("refuser", 5, 2, true);
    saver("payer").pay("branch-missing", 7, 1, true);

    awaitBalance("payer", 0);
    assertThat(pending("payer")).isEmpty();
    assertThat(probe("payer").causes)
        .<Class<?>>extracting(Object::getClass)
        .containsExactlyInAnyOrder(
            IllegalStateException.class, IllegalStateException.class, NoSuchChildException.class);
    assertThat(saver("refuser").balance()).isZero();
  }

  @Test
  void an_outage_does_not_use_up_the_attempts_of_a_message() {
    AtomicInteger attempts = new AtomicInteger();
    probe("isolated").inHandler = () -> {
      if (attempts.incrementAndGet() <= 4) {
        throw new QuorumLostException("as during a partition");
      } else if (attempts.get() == 5) {
        reject();
      }
    };
    saver("persistent").pay("isolated", 5, 1, true);

    awaitBalance("isolated", 5);
    assertThat(probe("persistent").causes).isEmpty();
  }

  @Test
  void a_failing_refund_is_rolled_back_and_parked_and_its_message_is_not_sent_again() {
    probe("strict").inHandler = FailedDeliveriesTest::reject;
    probe("clumsy").inRefund = FailedDeliveriesTest::reject;
    saver("clumsy").pay("strict", 5, 2, true);
    awaitParked("clumsy", 2);
    assertThat(saver("clumsy").balance()).isEqualTo(-10);

    probe("strict").inHandler = () -> {};
    probe("clumsy").inRefund = () -> {};
    assertThat(operate("clumsy", DeliveryOperations::retryParked)).isEqualTo(2);
    awaitBalance("clumsy", 0);
    assertThat(saver("strict").balance()).isZero();
  }

  @Test
  void after_an_unknown_outcome_only_a_rejection_leads_to_a_refund() {
    loseAcknowledgement("doubter", "denier", FailedDeliveriesTest::reject);
    eventually(() -> pending("doubter").stream().allMatch(each -> each.failures() > 0));
    setClock(Duration.ofMinutes(1));
    awaitBalance("doubter", 0);

    app.supervisor()
        .startChild(ChildSpec.of(Saver.Branch.class).named("branch-closing").build());
    loseAcknowledgement("unsure", "branch-closing", () -> {
      new Thread(() -> app.supervisor().terminateChild("branch-closing")).start();
      eventually(() -> !exists("branch-closing"));
      reject();
    });
    awaitParked("unsure", 1);
    assertThat(saver("unsure").balance()).isEqualTo(-5);
  }

  @Test
  void a_receiver_that_ends_before_its_acknowledgement_arrives_applies_the_message_once() {
    app.supervisor()
        .startChild(ChildSpec.of(Saver.Branch.class).named("branch-brief").build());
    for (String receiver : List.of("brief", "branch-brief")) {
      loseAcknowledgement("hasty", receiver, () -> app.supervisor().terminateChild(receiver));

      eventually(() -> pending("hasty").isEmpty());
      assertThat(probe(receiver).runs).hasValue(1);
    }
    assertThat(saver("hasty").balance()).isEqualTo(-10);
  }

  @Test
  void a_termination_commits_and_rolls_back_with_its_call() {
    saver("wavering").pay("friend", 1, 1, true);
    assertThatThrownBy(() -> saver("wavering").close("friend", 2, true, true))
        .hasMessage("rejected");
    assertThat(saver("wavering").balance()).isEqualTo(-1);
    eventually(() -> pending("wavering").isEmpty());

    saver("wavering").quit();
    assertThat(exists("wavering")).isFalse();
    assertThat(saver("friend").balance()).isEqualTo(1);
  }

  @Test
  void a_refund_cancels_the_termination_unless_it_is_requested_again() {
    probe("unwilling").inHandler = FailedDeliveriesTest::reject;
    saver("staying").close("unwilling", 5, true, false);
    eventually(() -> !probe("staying").causes.isEmpty());
    saver("staying").pay("charity", 1, 1, true);
    awaitBalance("staying", -1);

    probe("going").inRefund = () -> app.supervisor().terminateChild("going");
    saver("going").close("unwilling", 5, true, false);
    eventually(() -> !exists("going"));
  }

  @Test
  void a_termination_and_a_large_backlog_survive_a_crash() {
    probe("absent").inHandler = FailedDeliveriesTest::reject;
    saver("closing").close("absent", 5, false, false);
    awaitParked("closing", 1);
    Instant due = Instant.now().plus(Duration.ofHours(1));
    saver("planner").remindAt(due.plus(Duration.ofDays(1)), 10_000);
    saver("planner").remindAt(due, 400);
    saver("planner").remindAt(due, 10);

    FaultInjection.crash(app.supervisor());
    app.close();
    start();

    assertThatThrownBy(saver("closing")::balance).hasMessageContaining("SUPV04300");
    probe("absent").inHandler = () -> {};
    operate("closing", DeliveryOperations::retryParked);
    awaitBalance("absent", 5);
    eventually(() -> !exists("closing"));

    setClock(Duration.ofHours(2));
    awaitBalance("planner", 400);
    app.supervisor().restartChild("planner");
    assertThat(saver("planner").reminders()).hasSize(9_600);
  }

  @Test
  void a_work_loop_that_terminates_its_child_leaves_no_message_behind() {
    probe("employer").inHandler = FailedDeliveriesTest::reject;
    app.supervisor().startChild(ChildSpec.of(Saver.Worker.class).named("worker").build());
    eventually(() -> probe("worker").runs.get() > 0);
    awaitParked("worker", 1);

    probe("employer").inHandler = () -> {};
    operate("worker", DeliveryOperations::retryParked);
    awaitBalance("employer", 1);
    eventually(() -> !exists("worker"));
    assertThat(probe("worker").runs).hasValue(1);
  }

  @Test
  void a_large_backlog_follows_its_child_and_the_outbox_of_a_departed_node_is_reported() {
    int port = TestPorts.draw();
    Class<?>[] beans = {Saver.class, Saver.Branch.class, Saver.Meter.class};
    try (Application first = Application.start(port, Map.of("supervised.node.name", "a"), beans)) {
      Saver roaming = first.supervisor().child(Saver.class, "roaming").proxy();
      Instant due = Instant.now().plus(Duration.ofDays(1));
      roaming.remindAt(due, 500);
      eventually(() -> probe("roaming").activation.plan().state().readPage("m0").length > 0);
      try (Application second =
          Application.start(port, Map.of("supervised.node.name", "b"), beans)) {
        eventually(() -> first.supervisor().whereIs("meter@b").isPresent());
        first.supervisor().move("roaming", "a");
        roaming.remindAt(due, 600);
        second.supervisor().child(Saver.Meter.class, "meter@b").proxy().report();
      }

      assertThat(roaming.reminders()).hasSize(600);
      eventually(() -> first.supervisor().problems().all().stream()
          .anyMatch(problem -> problem.message().contains("SUPV04303")));
    }
  }

  @Test
  void only_an_operator_terminates_a_child_with_an_outbox_that_cannot_start() {
    saver("broken").pay("branch-none", 1, 2, false);
    awaitParked("broken", 1);
    probe("broken").afterRestore = FailedDeliveriesTest::reject;
    app.supervisor().restartChild("broken");
    awaitProblem("SUPV01650", "'broken'");

    assertThatThrownBy(() -> app.supervisor().terminateChild("broken"))
        .hasMessageContaining("SUPV00368");
    DeliveryControl.forceTermination(app.supervisor(), "broken");
    awaitProblem("SUPV03519", "'broken'");
  }

  @Test
  void reminders_that_another_caller_deletes_are_logged() {
    saver("forgotten").remindEvery(Duration.ofDays(9), false);
    try (LogBook log = new LogBook("io.supervised.child")) {
      app.supervisor().terminateChild("forgotten");
      eventually(() -> log.lines().stream()
          .anyMatch(line -> line.contains("SUPV04310") && line.contains("'forgotten'")));
    }
  }

  @Test
  void a_name_that_no_child_can_have_is_refused_before_the_commit() {
    assertThatThrownBy(() -> saver("typist").pay("No 1", 1, 1, true))
        .hasMessageContaining("SUPV04301");
    assertThat(saver("typist").balance()).isZero();
  }

  @Test
  void a_full_outbox_concerns_only_its_receiver() {
    probe("stubborn").inHandler = FailedDeliveriesTest::reject;
    saver("topic").pay("stubborn", 1, 3, false);
    saver("topic").pay("branch-gone", 1, 3, false);
    awaitParked("topic", 2);

    assertThatThrownBy(() -> saver("topic").pay("stubborn", 1, 1, false))
        .isInstanceOf(OutboxFullException.class);
    saver("topic").pay("stubborn", 100, 1, true);
    assertThatThrownBy(() -> saver("topic").pay("branch-gone", 1, 1, false))
        .isInstanceOf(OutboxFullException.class);
    saver("topic").pay("listener", 1, 3, false);

    awaitBalance("listener", 3);
    awaitBalance("topic", -9);
    assertThat(probe("topic").causes).singleElement().isInstanceOf(OutboxFullException.class);

    eventually(() -> pending("topic").size() == 6);
    assertThat(operate("topic", DeliveryOperations::discardParked)).isEqualTo(2);
    assertThat(pending("topic")).hasSize(4);
  }

  @Test
  void a_periodic_reminder_resumes_after_it_was_parked_or_undeliverable() {
    for (String name : List.of("parking", "skipping")) {
      probe(name).inHandler = FailedDeliveriesTest::reject;
      saver(name).remindEvery(Duration.ofHours(1), name.equals("skipping"));
    }
    setClock(Duration.ofHours(1));
    awaitParked("parking", 1);
    awaitBalance("skipping", 1);

    List.of("parking", "skipping").forEach(name -> probe(name).inHandler = () -> {});
    setClock(Duration.ofHours(2));
    awaitBalance("parking", 1);
    awaitBalance("skipping", 2);
  }

  @Test
  void a_repeated_declaration_retains_the_progress_and_takes_the_message_and_the_instant() {
    Saver.Probe probe = probe("declaring");
    Instant deadline = Instant.parse("2200-01-01T00:00:00Z");
    Function<Integer, Runnable> declare = amount -> () -> {
      probe.activation.remindEvery("fee", Duration.ofHours(1), new Saver.Gift(amount));
      probe.activation.remind("end", deadline.plusSeconds(amount), new Saver.Gift(0));
    };
    probe.afterRestore = declare.apply(1);
    saver("declaring").pay("other", 0, 1, true);
    Instant due = saver("declaring").reminders().get(0).due();

    setClock(Duration.ofMinutes(30));
    probe.afterRestore = declare.apply(7);
    assertThatThrownBy(() -> saver("declaring").close("other", 1, true, true))
        .hasMessage("rejected");
    assertThat(saver("declaring").reminders())
        .extracting(Reminder::due)
        .containsExactly(due, deadline.plusSeconds(7));

    probe.inHandler = FailedDeliveriesTest::reject;
    setClock(Duration.ofHours(1));
    awaitParked("declaring", 1);
    probe.inHandler = () -> {};
    operate("declaring", DeliveryOperations::retryParked);
    awaitBalance("declaring", 7);
  }
}
