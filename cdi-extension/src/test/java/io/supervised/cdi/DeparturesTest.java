package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ClusterNode;
import io.supervised.Departure;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.NodeDown;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the observers of {@code @NodeDown} learn about a departure. */
@Tag("nodes")
class DeparturesTest {
  private static final int PORT = TestPorts.draw();

  @ApplicationScoped
  public static class Diary {
    private final List<String> entries = new CopyOnWriteArrayList<>();

    @Inject
    Supervisor supervisor;

    void now(@Observes @NodeDown ClusterNode node) {
      add("sync", node);
    }

    void later(@ObservesAsync @NodeDown ClusterNode node) {
      add("async", node);
    }

    public void add(String observer, ClusterNode node) {
      entries.add(node.name() + " " + observer + " " + supervisor.departureOf(node));
    }

    public List<String> about(String node) {
      return entries.stream().filter(entry -> entry.startsWith(node + " ")).toList();
    }
  }

  @Supervised(everyNode = true)
  public static class Watcher {
    @Inject
    Diary diary;

    void down(@Observes @NodeDown ClusterNode node) {
      diary.add("child", node);
    }
  }

  private static Application start(String name) {
    Application node = Application.start(
        PORT,
        Map.of("supervised.node.name", name, "supervised.segments", "8"),
        Diary.class,
        Watcher.class);
    await().atMost(SOON).until(() -> !node.supervisor().localChildren().isEmpty());
    return node;
  }

  private static void allObserve(List<Application> observers, String node, Departure departure) {
    for (Application each : observers) {
      await().atMost(SOON).until(() -> each.get(Diary.class).about(node).size() >= 3);
      assertThat(each.get(Diary.class).about(node))
          .containsExactlyInAnyOrder(
              node + " sync " + departure,
              node + " async " + departure,
              node + " child " + departure);
    }
  }

  @Test
  void all_observers_on_all_nodes_tell_a_shutdown_from_a_failure() {
    LogCapture log = new LogCapture();
    try (Application a = start("a");
        Application b = start("b");
        Application c = start("c")) {
      ClusterNode first = a.supervisor().localNode();
      assertThat(b.supervisor().departureOf(first)).isEqualTo(Departure.UNKNOWN);

      start("stopped").close();
      allObserve(List.of(a, b, c), "stopped", Departure.LEFT);

      try (Application drained = start("drained")) {
        assertThat(drained.supervisor().drain()).succeedsWithin(SOON);
        FaultInjection.crash(drained.supervisor());
        allObserve(List.of(a, b, c), "drained", Departure.FAILED);
        assertThat(log.with("SUPV01160")).anyMatch(line -> line.contains("'drained'"));
      }

      FaultInjection.crash(a.supervisor());
      allObserve(List.of(b, c), "a", Departure.FAILED);
    } finally {
      log.close();
    }
  }
}
