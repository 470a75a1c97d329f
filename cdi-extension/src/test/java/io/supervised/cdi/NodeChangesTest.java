package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.ChildInfo;
import io.supervised.ClusterNode;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Restart;
import io.supervised.Run;
import io.supervised.Supervised;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.NodeDown;
import io.supervised.event.NodeUp;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What children see when nodes die, leave and start again. */
@Tag("proves:node-events")
@Tag("slow")
@Tag("gate")
class NodeChangesTest {

  private static final int PORT = TestPorts.draw();
  private static final List<String> RUNS = new CopyOnWriteArrayList<>();

  @TempDir
  private Path directory;

  abstract static class Roster {
    @Keep
    List<String> heard = new ArrayList<>();

    void down(@Observes @NodeDown ClusterNode node) {
      heard.add("-" + node);
    }

    @ReadOnly
    List<String> heard() {
      return heard;
    }
  }

  @Supervised(rebalance = "never", durability = Durability.EACH_CALL)
  static class Janitor extends Roster {
    void up(@Observes @NodeUp ClusterNode node) {
      heard.add("+" + node);
    }

    void clear() {
      heard.clear();
    }
  }

  @Supervised(durability = Durability.EACH_CALL)
  static class Fragile extends Roster {
    void crash(@Observes @NodeDown @Priority(Integer.MAX_VALUE) ClusterNode node) {
      throw new AssertionError("crashes the child");
    }
  }

  abstract static class Job {
    @Inject
    ChildContext self;

    @Run
    void run() throws InterruptedException {
      RUNS.add(self.name());
      if (!self.name().startsWith("warmUp")) {
        new CountDownLatch(1).await();
      }
    }
  }

  @Supervised(everyNode = true, restart = Restart.TRANSIENT)
  static class WarmUp extends Job {}

  @Supervised(everyNode = true, restart = Restart.TEMPORARY)
  static class Interrupted extends Job {}

  @Supervised(everyNode = true, restart = Restart.TRANSIENT)
  static class Unwanted extends Job {}

  private static Application start(String name, String key, String value, Class<?>... beans) {
    return Application.start(
        PORT, Map.of("supervised.node.name", name, "supervised.segments", "8", key, value), beans);
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicated", "distributed"})
  void a_child_hears_of_each_change_once_across_a_move_and_the_death_of_two_nodes(String registry) {
    try (Application a = start("a", "supervised.registry", registry, Janitor.class)) {
      var _ = a.get(Janitor.class).heard(); // it has started
      try (Application b = start("b", "supervised.registry", registry, Janitor.class);
          Application c = start("c", "supervised.registry", registry, Janitor.class)) {
        c.supervisor().move("janitor", "b");
        Janitor janitor = c.get(Janitor.class);
        await()
            .atMost(SOON)
            .untilAsserted(
                () -> assertThat(janitor.heard()).endsWith("+b", "+c").doesNotHaveDuplicates());
        c.supervisor().move("janitor", "a"); // which also replicates what it has heard
        janitor.clear();

        FaultInjection.crash(a.supervisor());
        FaultInjection.crash(b.supervisor());

        await()
            .atMost(SOON)
            .ignoreExceptions()
            .untilAsserted(() -> assertThat(janitor.heard()).containsOnly("-a", "-b"));
      }
    }
  }

  @Test
  void a_full_restart_reports_the_former_node_and_repeats_the_jobs_that_no_user_has_terminated() {
    Class<?>[] beans = {
      Janitor.class, Fragile.class, WarmUp.class, Interrupted.class, Unwanted.class
    };
    try (Application a = start("a", "supervised.store.path", directory.toString(), beans)) {
      await().atMost(SOON).untilAsserted(() -> {
        assertThat(RUNS).hasSize(3);
        assertThat(a.supervisor().children())
            .extracting(ChildInfo::name)
            .containsOnly("janitor", "fragile", "interrupted@a", "unwanted@a");
      });
      a.supervisor().terminateChild("unwanted@a");

      FaultInjection.crash(a.supervisor());
    }
    RUNS.clear();
    try (Application a = start("a", "supervised.store.path", directory.toString(), beans)) {
      await().atMost(SOON).ignoreExceptions().untilAsserted(() -> {
        assertThat(a.get(Janitor.class).heard()).endsWith("-a", "+a");
        assertThat(a.supervisor().children()).anyMatch(child -> child.restarts() == 1);
        assertThat(a.get(Fragile.class).heard()).containsExactly("-a");
        assertThat(RUNS).containsExactlyInAnyOrder("warmUp@a", "interrupted@a");
      });

      a.get(BeanManager.class)
          .getEvent()
          .select(NodeUp.Literal.INSTANCE)
          .fire(a.supervisor().localNode());
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(a.get(Janitor.class).heard()).endsWith("-a", "+a", "+a"));
    }
  }
}
