package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildSpec;
import io.supervised.ChildState;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Token;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.node.RegistryInspector;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Terminated children leave no entries behind, on real nodes. */
@Tag("proves:state")
@Tag("nodes")
class TombstonePurgeTest {

  private static final Duration RETENTION = Duration.ofSeconds(1);
  private static final int NAMES = 40;
  private static final String REMAINING = "visit-0";

  static class Visit {
    @Keep
    private int pages;

    int next() {
      pages++;
      return pages;
    }
  }

  @TempDir
  private Path disks;

  private final TestNodes nodes = new TestNodes("forgotten-test");

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @Test
  @Tag("gate")
  void terminated_children_are_purged_on_every_node_and_the_others_keep_their_state() {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
    startAndTerminate(a);
    await().atMost(SOON).untilAsserted(() -> {
      assertThat(known(a)).containsExactly(REMAINING);
      assertThat(known(b)).containsExactly(REMAINING);
    });
    FaultInjection.crash(a);
    int pages = b.child(Visit.class, REMAINING).within(SOON).call(Visit::next);
    assertThat(pages).isEqualTo(2);
    b.startChild(ChildSpec.of(Visit.class).named("visit-1").build());
    int again = b.child(Visit.class, "visit-1").call(Visit::next);
    assertThat(again).isEqualTo(1);
  }

  @Test
  void an_outdated_disk_does_not_resurrect_purged_children() {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    names().forEach(name -> a.startChild(ChildSpec.of(Visit.class).named(name).build()));
    FaultInjection.crash(a);
    await().atMost(SOON).until(() -> b.nodes().size() == 1);
    names().stream().skip(1).forEach(b::terminateChild);
    await().atMost(SOON).untilAsserted(() -> assertThat(known(b)).containsExactly(REMAINING));
    ClusterSupervisor again = start("a");
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(again, b)));
    await().atMost(SOON).untilAsserted(() -> assertThat(known(again)).containsExactly(REMAINING));
    assertThat(b.children()).singleElement().matches(child -> child.name().equals(REMAINING));
  }

  @Test
  @Tag("gate")
  void a_state_that_returns_without_its_purged_entry_is_removed_after_a_join() {
    ClusterSupervisor a = start("a");
    ChildRegistry registry = RegistryInspector.registry(a.slot.current().orElseThrow());
    a.startChild(ChildSpec.of(Visit.class).named("gone").build());
    a.child(Visit.class, "gone").run(Visit::next);
    ChildEntry state = registry.readState("gone", Consistency.ACKNOWLEDGED).orElseThrow();
    a.terminateChild("gone");
    startAndTerminate(a);
    await().atMost(SOON).untilAsserted(() -> assertThat(known(a)).containsExactly(REMAINING));
    registry.put(RegistryKey.stateOf("gone"), state);

    ClusterSupervisor b = start("b");

    await().atMost(SOON).untilAsserted(() -> assertThat(known(b)).containsExactly(REMAINING));
    assertThat(registry.readState(REMAINING, Consistency.ACKNOWLEDGED)).isPresent();
  }

  @Test
  @Tag("gate")
  void restored_children_are_purged_in_the_same_cluster_and_in_a_new_one() {
    Path backup = disks.resolve("backup");
    try (ClusterSupervisor source = start("a")) {
      names()
          .forEach(
              name -> source.startChild(ChildSpec.of(Visit.class).named(name).build()));
      BackupCluster.command(source, 0, "backup", backup);
      source.restartChild(REMAINING);
      Token before = tokenOf(source);
      BackupCluster.command(source, 0, "restore", backup, "--replace");
      assertThat(tokenOf(source)).isGreaterThan(before);
      assertPurgesAll(source);
    }
    ClusterSupervisor target = start("b");
    BackupCluster.command(target, 0, "restore", backup);
    assertPurgesAll(target);
  }

  private static Token tokenOf(ClusterSupervisor node) {
    node.child(Visit.class, REMAINING).within(SOON).run(Visit::next);
    return await()
        .atMost(SOON)
        .until(
            () -> node.find(REMAINING).orElseThrow(), child -> child.state() == ChildState.ACTIVE)
        .token();
  }

  private static void assertPurgesAll(ClusterSupervisor node) {
    assertThat(names()).allMatch(node::terminateChild);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(known(node)).doesNotContainAnyElementsOf(names()));
  }

  private static void startAndTerminate(ClusterSupervisor node) {
    for (String name : names()) {
      node.startChild(ChildSpec.of(Visit.class).named(name).build());
      node.child(Visit.class, name).run(Visit::next);
    }
    names().stream().skip(1).forEach(node::terminateChild);
  }

  private static List<String> names() {
    return IntStream.range(0, NAMES).mapToObj(number -> "visit-" + number).toList();
  }

  private static Set<String> known(ClusterSupervisor node) {
    return RegistryInspector.names(node.slot.current().orElseThrow());
  }

  private ClusterSupervisor start(String name) {
    ClusterOptions options = nodes.options();
    Store store =
        Store.in(disks.resolve(name), options.name(), options.segments(), false, Clock.systemUTC());
    SupervisionOptions shortRetention = SupervisionOptions.defaults().withRememberEnded(RETENTION);
    SupervisedBean bean = BeanBuilder.from(new SupervisedBean(
            "visit", Visit.class, 0, false, false, InstanceFactory.of(Visit::new)))
        .withState(StateRules.of(Visit.class, Durability.EACH_CALL, RETENTION, 0, List.of())
            .orElseThrow())
        .build();
    return nodes.start(
        nodes
            .configuration()
            .in(options.with(store))
            .with(shortRetention)
            .with(new AdminOptions(
                TestPorts.draw(), "127.0.0.1", Optional.of(BackupCluster.TOKEN), false))
            .named(name),
        bean);
  }
}
