package io.supervised.faults.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.launcher.TimeFactor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Starts {@code -Druns} checkouts that wait for their shipment, makes all due together, and kills a node. */
@Tag("soak")
@Tag("due-runs")
@EnabledIfSystemProperty(named = "runs", matches = "[0-9]+")
@Tag("proves:heap")
class DueRunsTest {

  private static final int RUNS = Integer.getInteger("runs", 0);
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration PAST_THE_SHIPMENT = Duration.ofDays(4);

  /** The defaults, unless the time factor of a slow machine extends them. */
  private static final Map<String, String> TIME_LIMITS = Map.of(
      "supervised.lease.duration", TimeFactor.seconds(3).toString(),
      "supervised.store.timeout", TimeFactor.seconds(2).toString(),
      "supervised.call.deadline", TimeFactor.seconds(5).toString());

  private long refunds;

  @Test
  void all_runs_end_while_other_entities_answer() throws Exception {
    try (Shop shop = new Shop("due-runs")) {
      shop.start(TIME_LIMITS);
      shop.watch("first calls", INTERVAL, () -> shop.askOne("stock").equals("0"));
      shop.askAll("start-probe");
      for (int node = 0; node < Shop.NODES; node++) {
        shop.nodes().get(node).ask("start-runs", node, RUNS);
      }
      shop.watch(
          "starting",
          INTERVAL,
          () -> shop.sum("served") == RUNS
              && shop.sum("charged") >= RUNS
              && shop.sum("delivering") == 0);
      assertThat(shop.askOne("stock")).isEqualTo(Integer.toString(-RUNS));

      shop.askAll("advance-clock", PAST_THE_SHIPMENT);
      shop.watch("due", INTERVAL, () -> shop.sum("refunds") >= RUNS / 20);
      shop.askAll("expect-failover");
      List<String> failuresBeforeKill = shop.askAll("probe-failures");
      shop.killLastNode();
      shop.watch("failing over", INTERVAL, () -> shop.sum("in-failover") == 0);
      shop.watch("ending", INTERVAL, () -> haveAllEnded(shop));
      shop.printProgress("ended");

      assertThat(shop.askOne("statuses")).isEqualTo("{FAILED=" + RUNS + "}");
      assertThat(shop.askOne("stock")).isEqualTo("0");
      assertThat(failuresBeforeKill).containsOnly("none");
      assertThat(shop.askAll("probe-failures")).containsOnly("none");
      assertThat(shop.askAll("failover"))
          .allSatisfy(time -> assertThat(Duration.parse(time)).isLessThan(TimeFactor.minutes(2)));
    }
  }

  /** Counts the runs only when the refunds pause, because that query reads all rows. */
  private boolean haveAllEnded(Shop shop) throws InterruptedException {
    long before = refunds;
    refunds = shop.sum("refunds");
    if (refunds > before) {
      return false;
    }
    String statuses = shop.askOne("statuses");
    System.out.println("  runs: " + statuses);
    return statuses.startsWith("{") && !statuses.contains("RUNNING");
  }
}
