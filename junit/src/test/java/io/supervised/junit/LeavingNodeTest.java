package io.supervised.junit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Cron;
import io.supervised.Every;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.node.Node;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that shuts down begins no tick or reminder, and the next instance runs what was due. */
@Tag("nodes")
@Tag("proves:cron")
class LeavingNodeTest {
  private static final List<String> INHERITED = List.of("cron", "skipping", "every", "reminder");
  private static final List<String> RUNS = new CopyOnWriteArrayList<>();

  private TestCluster cluster;

  @Supervised(name = "nightly")
  static class Nightly {
    @Inject
    ChildContext self;

    /** The single task comes last, so that all other work has fallen due when it runs. */
    void plan() {
      self.remind("reminder", Duration.ofDays(1), "reminder");
      var _ = self.scheduleEvery(Duration.ofDays(1), () -> ran("periodic task"));
      var _ = self.schedule(Duration.ofDays(365), () -> ran("task"));
    }

    @Cron("0 0 1 1,7 *")
    void cron() {
      ran("cron");
    }

    @Cron(value = "0 0 1 1,7 *", missed = Cron.Missed.SKIP)
    void skipping() {
      ran("skipping");
    }

    @Every("30d")
    void every() {
      ran("every");
    }

    @Receive
    void ran(String work) {
      RUNS.add(work + " on " + self.node().name());
    }
  }

  @Supervised(name = "local", everyNode = true)
  static class Local extends Nightly {}

  private TestNode startWith(Class<?> bean, Map<String, String> settings) {
    RUNS.clear();
    Map<String, String> all = new HashMap<>(settings);
    all.put("supervised.segments", "4");
    cluster = new TestCluster(false, List.of(bean), all);
    return cluster.start();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void its_successor_runs_what_was_due_once() {
    TestNode leaving =
        startWith(Nightly.class, Map.of("supervised.bean.nightly.rebalance", "never"));
    assertThat(cluster.nodeOf("nightly")).isSameAs(leaving);
    TestNode successor = cluster.start();
    leaveWithDueWork(leaving);

    awaitInheritedRuns(leaving, successor);
    TestNode third = cluster.start();
    successor.stop();
    cluster.elapse(Duration.ofSeconds(1));
    assertThat(cluster.nodeOf("nightly")).isSameAs(third);
    assertThat(RUNS).hasSize(INHERITED.size() + 1);
  }

  @Test
  void the_work_of_the_last_node_runs_after_the_restart(@TempDir Path store) {
    TestNode last = startWith(Nightly.class, Map.of("supervised.store.path", store.toString()));
    leaveWithDueWork(last);

    awaitInheritedRuns(last, cluster.start());
  }

  @Test
  void a_drained_node_runs_the_work_of_children_that_cannot_move() {
    TestNode drained = startWith(Local.class, Map.of());
    cluster.start();
    assertThat(drained.supervisor().drain()).succeedsWithin(SOON);
    passYearOn(drained, "local@" + drained.name());

    await().atMost(SOON).untilAsserted(() -> assertThat(RUNS).containsAll(on(drained)));
  }

  /** Holds the node in the first phase of its shutdown while the work falls due. */
  private void leaveWithDueWork(TestNode node) {
    engineOf(node).host().beginShutdown();
    passYearOn(node, "nightly");
    node.stop();
  }

  private void passYearOn(TestNode node, String child) {
    node.supervisor().child(Nightly.class, child).proxy().plan();
    cluster.clock().step(Duration.ofDays(365));
    engineOf(node).probe().clockChanged();
    engineOf(node).probe().timerClockChanged();
    await().atMost(SOON).until(() -> RUNS.contains("task on " + node.name()));
  }

  private static void awaitInheritedRuns(TestNode left, TestNode successor) {
    await().atMost(SOON).untilAsserted(() -> assertThat(RUNS).hasSizeGreaterThan(INHERITED.size()));
    assertThat(RUNS.get(0)).isEqualTo("task on " + left.name());
    assertThat(RUNS.stream().skip(1)).containsExactlyInAnyOrderElementsOf(on(successor));
  }

  private static List<String> on(TestNode node) {
    return INHERITED.stream().map(work -> work + " on " + node.name()).toList();
  }

  private static Node engineOf(TestNode node) {
    return DeliveryControl.node(node.engine()).orElseThrow();
  }
}
