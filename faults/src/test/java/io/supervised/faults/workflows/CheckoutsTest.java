package io.supervised.faults.workflows;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.TestPorts;
import io.supervised.faults.app.AppCluster;
import io.supervised.faults.app.AppNode;
import io.supervised.faults.app.AppProcess;
import io.supervised.faults.workflows.Checkout.Fate;
import io.supervised.launcher.DatabaseProcess;
import io.supervised.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code -Dcheckouts} checkouts on three processes and PostgreSQL. Each fault meets a new wave of them. */
@Tag("soak")
@Tag("proves:workflow-steps")
@Tag("proves:workflow-cancellation")
class CheckoutsTest {

  private static final int ORDERS = Integer.getInteger("checkouts", 120);
  private static final int WAVES = 6;
  private static final String PAID = "COMPLETED, reserved 1, released 0, charged 1, refunded 0";
  private static final String UNDONE =
      "CANCELLED, reserved ([01]), released \\1, charged ([01]), refunded \\2";
  private static final Path LOGS = Path.of("target", "checkouts");

  private final List<AppProcess> nodes = new ArrayList<>();

  @Test
  void each_ends_shipped_and_paid_or_refunded_and_restocked() throws Exception {
    try (PaymentMock payments = new PaymentMock();
        DatabaseProcess database = DatabaseProcess.postgresql(
            TestPorts.draw(), Files.createDirectories(LOGS).resolve("database.log"));
        AppCluster cluster = new AppCluster(
            LOGS,
            256,
            settings(database, payments),
            Checkout.class,
            Checkout.Stock.class,
            CheckoutCommands.class,
            Workflows.class)) {
      for (int node = 0; node < 3; node++) {
        nodes.add(start(cluster, node, 1));
      }
      AppCluster.awaitBalanced(nodes);

      startAndHold(0, payments);
      nodes.get(2).kill();
      payments.releaseAnswers();
      nodes.set(2, start(cluster, 2, 1));
      AppCluster.awaitBalanced(nodes);

      startAndHold(1, payments);
      database.stop(true);
      payments.releaseAnswers();
      for (AppProcess node : nodes) {
        assertThat(node.ask("write")).isEqualTo("refused");
      }
      database.startAgain();

      for (int node = 0; node < 3; node++) {
        ask("decide", 1 + node);
        ask("start", 2 + node);
        nodes.get(node).stop();
        nodes.set(node, start(cluster, node, 2));
        AppCluster.awaitBalanced(nodes);
      }
      ask("start", 5);
      for (int wave : List.of(5, 4, 0)) {
        ask("decide", wave);
      }
      audit(payments);
    }
  }

  private static Map<String, String> settings(DatabaseProcess database, PaymentMock payments) {
    return Map.of(
        AppNode.JDBC_URL,
        database.url(),
        Checkout.PROVIDER,
        payments.url(),
        "supervised.data-source",
        AppNode.DATA_SOURCE,
        "supervised.cluster.name",
        "checkouts",
        "supervised.transport.port",
        Integer.toString(TestPorts.draw()),
        "supervised.transport.secret",
        "only-for-this-test-on-loopback");
  }

  private static AppProcess start(AppCluster cluster, int node, int release) throws IOException {
    return cluster.start(
        "node-" + node,
        Map.of(
            Checkout.RELEASE,
            Integer.toString(release),
            "supervised.transport.bind-address",
            "127.0.0." + (node + 1)));
  }

  private void ask(String verb, int wave) throws InterruptedException {
    nodes.get(0).ask(verb, wave * ORDERS / WAVES, (wave + 1) * ORDERS / WAVES);
  }

  /** Returns when half of the wave is in the middle of a charge. */
  private void startAndHold(int wave, PaymentMock payments) throws InterruptedException {
    payments.holdAnswers();
    ask("start", wave);
    AppCluster.await("charges in flight", () -> payments.unanswered() >= ORDERS / WAVES / 2);
  }

  private void audit(PaymentMock payments) throws InterruptedException {
    List<String> endings = List.of(nodes.get(1).ask("endings", 0, ORDERS).split(" ", -1));
    List<String> changes = List.of(nodes.get(2).ask("stocks", 0, Checkout.ITEMS).split(" ", -1));
    for (int order = 0; order < ORDERS; order++) {
      String seen = "%s, reserved %d, released %d, charged %d, refunded %d"
          .formatted(
              endings.get(order),
              Collections.frequency(changes, "reserve/" + order),
              Collections.frequency(changes, "release/" + order),
              payments.effects("charge", order),
              payments.effects("refund", order));
      assertThat(seen)
          .as("order %d", order)
          .matches(
              switch (Fate.of(order)) {
                case SHIPPED -> PAID;
                case DECLINED -> "FAILED, reserved 1, released 1, charged 0, refunded 0";
                case UNCONFIRMED, UNSHIPPED ->
                  "FAILED, reserved 1, released 1, charged 1, refunded 1";
                case CANCELLED, WITHDRAWN -> UNDONE;
                // The first wave is decided last, when it waits for its shipments.
                case CONTESTED -> order < ORDERS / WAVES ? PAID : PAID + "|" + UNDONE;
              });
      assertThat(Collections.frequency(changes, "close/" + order))
          .as("the clean-ups of order %d", order)
          .isEqualTo(Collections.frequency(changes, "open/" + order));
    }
    int screened = IntStream.range(0, ORDERS)
        .map(order -> payments.effects("screen", order))
        .sum();
    assertThat(screened)
        .as("the runs with the added step")
        .isBetween(ORDERS / WAVES / 2, ORDERS - ORDERS / WAVES);
    System.out.printf(
        "Checkouts: %s; %d with the added step%n",
        endings.stream().collect(Collectors.groupingBy(ending -> ending, Collectors.counting())),
        screened);
  }
}
