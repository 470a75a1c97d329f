package io.supervised.faults.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.faults.app.AppProcess;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Uses workflows, entities, unique values, keys and rate limits with ever new names, for {@code -Dsoak.minutes}. */
@Tag("soak")
@Tag("new-names")
@EnabledIfSystemProperty(named = "soak.minutes", matches = "[0-9]+")
@Tag("proves:heap")
class NewNamesTest {

  private static final Duration LENGTH = Duration.ofMinutes(Integer.getInteger("soak.minutes", 0));

  /** The purchases per second in the whole cluster. */
  private static final int RATE = Integer.getInteger("soak.rate", 1);

  private static final Duration INTERVAL = Duration.ofSeconds(15);
  private static final long PURCHASES = RATE * LENGTH.toSeconds();
  private static final long SPARE_KILOBYTES = 2_048;
  private static final long SPARE_THREADS = 32;

  /** Half of what a leak of one row per purchase adds in a third of the run. */
  private static final long SPARE_ROWS = PURCHASES / 3 / 2;

  /** The amounts of one resource over time. The first third is the warm-up, and the minima ignore passing peaks. */
  private record Series(long spare, List<Long> amounts) {

    boolean grows() {
      return leastInThird(2) - leastInThird(1) > spare;
    }

    private long leastInThird(int third) {
      return amounts.subList(third * amounts.size() / 3, (third + 1) * amounts.size() / 3).stream()
          .min(Long::compare)
          .orElseThrow();
    }
  }

  private final Map<String, Series> resources = new TreeMap<>();

  @Test
  void heap_threads_and_rows_level_off() throws Exception {
    try (Shop shop = new Shop("new-names")) {
      shop.start(settings());
      for (int node = 0; node < Shop.NODES; node++) {
        shop.nodes()
            .get(node)
            .ask("arrive-every", node, Duration.ofSeconds(Shop.NODES).dividedBy(RATE));
      }
      long begun = System.nanoTime();
      shop.watch("purchasing", INTERVAL, () -> {
        measure(shop);
        return System.nanoTime() - begun >= LENGTH.toNanos();
      });

      assertThat(shop.sum("served")).as("purchases").isGreaterThan(PURCHASES * 9 / 10);
      assertThat(resources.entrySet())
          .filteredOn(each -> each.getValue().grows())
          .as("growing resources")
          .isEmpty();
    }
  }

  private static Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>(Map.of("supervised.names.remember-ended", "10s"));
    // On a busy machine, the full collection of a measurement outlasts the default lease.
    settings.put("supervised.lease.duration", "8s");
    for (String entity : List.of("checkout", "visit", "supervised-unit-key")) {
      settings.put("supervised.bean." + entity + ".passivate-after", "5s");
      settings.put("supervised.bean." + entity + ".expire-after", "30s");
    }
    return settings;
  }

  private void measure(Shop shop) throws InterruptedException, SQLException {
    for (AppProcess node : shop.nodes()) {
      add("kB of live heap on " + node.name(), node.heapBytes() >> 10, SPARE_KILOBYTES);
      add("threads on " + node.name(), Long.parseLong(node.ask("threads")), SPARE_THREADS);
    }
    shop.rowsByTable().forEach((table, rows) -> add("rows in " + table, rows, SPARE_ROWS));
  }

  private void add(String resource, long amount, long spare) {
    System.out.println("  " + amount + " " + resource);
    resources
        .computeIfAbsent(resource, first -> new Series(spare, new ArrayList<>()))
        .amounts()
        .add(amount);
  }
}
