package io.supervised.cdi.ledger;

import static io.supervised.cdi.ledger.Wallet.probe;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.IdempotencyConflictException;
import io.supervised.OutboxFullException;
import io.supervised.OverloadedException;
import io.supervised.Reminder;
import io.supervised.cdi.Application;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.child.MailboxTask;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.delivery.DeliveryOperations;
import io.supervised.engine.ledger.PendingDelivery;
import io.supervised.engine.testing.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reminders, idempotency keys and reliable messages in a container. The model test combines them with changes of the cluster. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:reliability")
class LedgerTest {
  private static final int PORT = TestPorts.draw();
  private static final String TOKEN = "a-token-for-this-test";

  private static Application app;

  @BeforeAll
  static void start() {
    app = Application.start(
        PORT,
        Map.of(
            "supervised.admin.port",
            Integer.toString(TestPorts.draw()),
            "supervised.admin.token",
            TOKEN),
        List.of(new TransactionExtension()),
        Wallet.class,
        Cashier.class,
        Cashier.Courier.class,
        Cashier.Counter.class,
        Cashier.SharedWallet.class);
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

  private static Wallet wallet(String name) {
    return app.supervisor().child(Wallet.class, name).proxy();
  }

  private static void awaitBalance(String name, int expected) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(wallet(name).balance()).isEqualTo(expected));
  }

  private static void awaitProblem(String id) {
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(app.supervisor().problems().all())
            .anyMatch(problem -> problem.message().contains(id)));
  }

  private static DeliveryOperations deliveries(String name) {
    return new DeliveryOperations(probe(name).activation);
  }

  private static PendingDelivery awaitParked(String name) {
    return await()
        .atMost(SOON)
        .until(
            () ->
                deliveries(name).list().stream().filter(PendingDelivery::parked).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private static void operate(String name, Function<DeliveryOperations, Optional<?>> operation) {
    assertThat(MailboxTask.submit(
                probe(name).activation, () -> operation.apply(deliveries(name)).isPresent())
            .result()
            .join())
        .contains(true);
  }

  /** Posts the body, if there is one. */
  private static byte[] admin(String path, byte[] body) throws Exception {
    HttpResponse<byte[]> response = HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(
                    URI.create(app.supervisor().adminUrl().orElseThrow()).resolve(path))
                .header("Authorization", "Bearer " + TOKEN)
                .method(
                    body.length == 0 ? "GET" : "POST", HttpRequest.BodyPublishers.ofByteArray(body))
                .build(),
            HttpResponse.BodyHandlers.ofByteArray());
    assertThat(response.statusCode())
        .as(() -> new String(response.body(), UTF_8))
        .isEqualTo(200);
    return response.body();
  }

  @Test
  void a_duplicate_waits_for_the_first_call() {
    CompletionStage<Integer> first = wallet("waiting").addAfterGate("k", 5);
    CompletionStage<Integer> second = wallet("waiting").addAfterGate("k", 5);
    await().atMost(SOON).until(() -> probe("waiting").runs.get() > 0);
    probe("waiting").gate.complete(null);
    assertThat(first).succeedsWithin(SOON).isEqualTo(5);
    assertThat(second).succeedsWithin(SOON).isEqualTo(5);
    assertThatThrownBy(
            () -> wallet("waiting").addAfterGate("k", 6).toCompletableFuture().join())
        .hasCauseInstanceOf(IdempotencyConflictException.class);
  }

  @Test
  void a_call_with_a_null_key_does_not_run() {
    Wallet wallet = wallet("keyless");
    assertThatThrownBy(() -> wallet.add(null, 1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("SUPV07082");
    assertThat(app.supervisor()
            .child(Wallet.class, "keyless")
            .withIdempotencyKey("k")
            .proxy()
            .add(null, 1))
        .as("the key of a reference takes precedence")
        .isEqualTo(1);
  }

  @Test
  void a_committed_exception_is_replayed_and_a_rollback_is_not() {
    Wallet wallet = wallet("failing");
    assertThatThrownBy(() -> wallet.decline("k")).hasMessage("declined 1");
    assertThatThrownBy(() -> wallet.decline("k"))
        .isInstanceOf(IOException.class)
        .hasMessage("declined 1")
        .hasStackTraceContaining("SUPV03510");
    probe("failing").inHandler = LedgerTest::reject;
    assertThatThrownBy(() -> wallet.addInTransaction("t")).hasMessage("rejected");
    probe("failing").inHandler = () -> {};
    assertThat(List.of(wallet.addInTransaction("t"), wallet.addInTransaction("t")))
        .containsOnly(2);
  }

  @Test
  void a_child_whose_keys_fill_their_limit_refuses_new_ones_until_they_expire() {
    Wallet wallet = wallet("busy");
    int capacity = (16 << 10) / 37;
    IntStream.rangeClosed(1, capacity).forEach(key -> wallet.add("k" + key, 1));
    app.supervisor().restartChild("busy");
    setClock(Duration.ofHours(23));
    assertThatThrownBy(() -> wallet.add("further", 1))
        .isInstanceOf(OverloadedException.class)
        .hasMessageContaining("SUPV07222");
    assertThat(wallet.add("k250", 1)).isEqualTo(250);
    setClock(Duration.ofHours(25));
    assertThat(wallet.add("k250", 1)).isEqualTo(capacity + 1);
  }

  @Test
  void injected_stubs_of_beans_without_state_retain_keys_and_reminders() {
    Cashier cashier = app.get(Cashier.class);
    Cashier.Counter counter = app.get(Cashier.Counter.class);
    Supplier<List<?>> answers = () -> IntStream.range(0, 60)
        .mapToObj(key -> List.of(
            cashier.ticket(key), counter.ticket(key), cashier.reminders().get(0)))
        .toList();
    List<?> before = answers.get();
    app.supervisor().restartChild("cashier");
    app.supervisor().restartChild("counter@" + app.supervisor().localNode().name());
    assertThat(answers.get()).isEqualTo(before);
  }

  @Test
  void a_bean_without_state_sends_only_if_its_call_commits() {
    List<Child.Command<Cashier.Courier, IOException>> failures = List.of(
        courier -> courier.crash("payee"),
        courier -> courier.failAtomically("payee"),
        courier -> courier.rollBack("payee"));
    for (var failure : failures) {
      Child<Cashier.Courier> courier =
          app.supervisor().child(Cashier.Courier.class, "courier" + failures.indexOf(failure));
      assertThatThrownBy(() -> courier.run(failure)).hasMessage("rejected");
      courier.proxy().send("payee", 1);
    }
    awaitBalance("payee", 3);
  }

  @Test
  void the_rollback_of_a_concurrent_call_retains_the_keys_of_other_calls() {
    Child<Cashier.Courier> courier = app.supervisor().child(Cashier.Courier.class, "parallel");
    CompletionStage<Object> failing = courier.callAsync(stub -> {
      stub.rollBackAfterGate();
      return null;
    });
    await().atMost(SOON).until(() -> probe("parallel").runs.get() > 0);
    UUID ticket = courier.proxy().ticket(1);
    probe("parallel").gate.complete(null);
    assertThatThrownBy(failing.toCompletableFuture()::join).hasRootCauseMessage("rejected");
    assertThat(courier.proxy().ticket(1)).isEqualTo(ticket);
  }

  @Test
  void a_periodic_reminder_fires_once_for_all_missed_periods() {
    Wallet wallet = wallet("saver");
    wallet.remindEvery(Duration.ofHours(1));
    Instant first = wallet.reminders().get(0).due();
    setClock(Duration.ofHours(5));
    awaitBalance("saver", 1);
    assertThat(wallet.reminders())
        .extracting(Reminder::due)
        .containsExactly(first.plus(Duration.ofHours(5)));
  }

  @Test
  void a_handler_can_set_its_own_reminder_again_and_another_thread_can_set_one() {
    wallet("snooze").balance();
    ChildContext self = probe("snooze").activation;
    probe("snooze").inHandler = () -> {
      if (probe("snooze").runs.get() < 3) {
        self.remind("r", Duration.ZERO, new Wallet.Credit(1));
      }
    };
    self.remind("r", Instant.MIN, new Wallet.Credit(1));
    awaitBalance("snooze", 3);
    assertThat(wallet("snooze").reminders()).isEmpty();
  }

  @Test
  void a_reminder_is_parked_without_effect_however_its_handler_fails() {
    probe("error").inHandler = () -> {
      throw new AssertionError("rejected");
    };
    wallet("error").remind("r", Duration.ZERO, new Wallet.Credit(1));
    wallet("stage").remind("r", Duration.ZERO, new Wallet.SlowCredit(1));
    await().atMost(SOON).until(() -> probe("stage").runs.get() > 0);
    probe("stage").gate.completeExceptionally(new IOException("rejected"));
    for (String name : List.of("error", "stage")) {
      assertThat(awaitParked(name).lastFailure()).contains("rejected");
      assertThat(wallet(name).balance()).isZero();
      assertThat(probe(name).runs).hasValue(2);
    }
    Cashier.SharedWallet shared =
        app.supervisor().child(Cashier.SharedWallet.class, "shared").proxy();
    shared.add(1);
    shared.remind();
    await().atMost(SOON).until(shared::isParked);
    assertThat(shared.add(1)).isEqualTo(2);
  }

  @Test
  void a_parked_message_holds_back_later_ones_until_an_operator_decides() {
    probe("closed").inHandler = LedgerTest::reject;
    List.of(1, 2, 4).forEach(amount -> wallet("payer").transfer("closed", amount));
    assertThatThrownBy(() -> wallet("payer").transfer("closed", 8))
        .isInstanceOf(OutboxFullException.class);
    assertThat(wallet("payer").balance()).isEqualTo(-7);
    String first = awaitParked("payer").id();
    awaitProblem("SUPV03518");
    assertThat(probe("closed").runs).hasValue(2);
    operate("payer", operations -> operations.discard(first));
    String second = awaitParked("payer").id();
    probe("closed").inHandler = () -> {};
    operate("payer", operations -> operations.retry(second));
    awaitBalance("closed", 6);
  }

  @Test
  void a_sender_that_restarts_before_the_acknowledgement_sends_a_harmless_duplicate() {
    probe("slow").inHandler = probe("slow").gate::join;
    wallet("restarting").transfer("slow", 1);
    await().atMost(SOON).until(() -> probe("slow").runs.get() > 0);
    app.supervisor().restartChild("restarting");
    wallet("restarting").transfer("slow", 10);
    probe("slow").gate.complete(null);
    awaitBalance("slow", 11);
  }

  @Test
  void backpressure_delays_a_message_without_parking_it() {
    probe("full").inHandler = () -> {
      throw new OverloadedException("busy");
    };
    wallet("patient").transfer("full", 1);
    await().atMost(SOON).until(() -> probe("full").runs.get() > 2);
    probe("full").inHandler = () -> {};
    awaitBalance("full", 1);
    awaitProblem("SUPV03523");
  }

  @Test
  void a_terminated_sender_delivers_its_outbox_unless_an_operator_gives_it_up() {
    wallet("leaving").close("heir");
    awaitBalance("heir", 3);
    wallet("leaving").transfer("heir", 4);
    awaitBalance("heir", 7);
    probe("heir").inHandler = LedgerTest::reject;
    wallet("leaving").close("heir");
    awaitParked("leaving");
    assertThat(app.supervisor().terminateChild("leaving")).isFalse();
    assertThat(DeliveryControl.forceTermination(app.supervisor(), "leaving")).isTrue();
    awaitProblem("SUPV03519");
  }

  @Test
  void invalid_input_is_refused_without_a_crash() {
    Wallet wallet = wallet("careless");
    wallet.balance();
    LiveChild activation = probe("careless").activation;
    assertThatThrownBy(() -> wallet.add(" ", 1)).hasMessageContaining("SUPV03500");
    assertThatThrownBy(() -> wallet.remind(null, Duration.ZERO, ""))
        .hasMessageContaining("SUPV03500");
    assertThatThrownBy(() -> wallet.remind("r", ChronoUnit.FOREVER.getDuration(), ""))
        .hasMessageContaining("SUPV03501");
    assertThatThrownBy(() -> wallet.remindEvery(Duration.ZERO)).hasMessageContaining("SUPV03501");
    assertThatThrownBy(() -> wallet.remind("r", Duration.ZERO, "no handler"))
        .hasMessageContaining("SUPV00193");
    assertThatThrownBy(() -> wallet.remind(
            "r",
            Duration.ZERO,
            app.supervisor().child(Wallet.class, "other").withIdempotencyKey("k")))
        .hasMessageContaining("SUPV03515");
    assertThat(activation.isActive()).isTrue();
  }

  @Test
  void a_restored_backup_and_a_replaced_state_retain_keys_and_reminders() throws Exception {
    Wallet wallet = wallet("saved");
    IntStream.rangeClosed(1, 120).forEach(key -> wallet.add("k" + key, 1));
    wallet.remind("r", Duration.ofMinutes(30), new Wallet.Credit(1));
    byte[] backup = admin("/api/backup", new byte[0]);
    app.supervisor().terminateChild("saved");
    assertThat(wallet.add("k7", 1)).isEqualTo(1);
    admin("/api/restore?replace=true", backup);
    assertThat(wallet.add("k7", 1)).isEqualTo(7);
    String state = new String(admin("/api/children/saved/state", new byte[0]), UTF_8);
    admin(
        "/api/children/saved/state",
        state.replaceFirst("(balance\\W+)120", "$1500").getBytes(UTF_8));
    assertThat(wallet.add("k8", 1)).isEqualTo(8);
    setClock(Duration.ofMinutes(30));
    awaitBalance("saved", 501);
  }

  @Test
  void a_keyed_call_continues_across_a_failover() {
    int port = TestPorts.draw();
    try (Application first =
            Application.start(port, Map.of("supervised.node.name", "a"), Wallet.class);
        Application second =
            Application.start(port, Map.of("supervised.node.name", "b"), Wallet.class)) {
      Wallet wallet = first.supervisor().child(Wallet.class, "roaming").proxy();
      IntStream.rangeClosed(1, 60).forEach(key -> wallet.add("k" + key, 1));
      await().atMost(SOON).until(() -> first.supervisor().nodes().size() == 2);
      first.supervisor().move("roaming", "b");
      CompletionStage<Integer> call = wallet.addAfterGate("last", 1);
      await().atMost(SOON).until(() -> probe("roaming").runs.get() == 61);
      FaultInjection.crash(second.supervisor());
      probe("roaming").gate.complete(null);
      assertThat(call).succeedsWithin(SOON).isEqualTo(61);
      assertThat(wallet.add("k1", 1)).isEqualTo(1);
    }
  }
}
