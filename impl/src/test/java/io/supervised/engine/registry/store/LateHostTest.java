package io.supervised.engine.registry.store;

import static io.supervised.engine.testing.StoredCounter.add;
import static io.supervised.engine.testing.StoredCounter.read;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.node.RegistryInspector;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.node.event.SupervisorEvent.StateDiscarded;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import io.supervised.event.StateEvent;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The host that stopped last, and alone has the newest states in its directory, starts after the cluster. */
@Tag("proves:store")
@Tag("nodes")
class LateHostTest implements SupervisorListener {

  @TempDir
  private Path disks;

  private final TestNodes nodes = new TestNodes("late-host-test");
  private final List<StateEvent> discarded = new CopyOnWriteArrayList<>();

  private SupervisionOptions supervision = SupervisionOptions.defaults();

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @Override
  public void onEvent(SupervisorEvent event) {
    if (event instanceof StateDiscarded lost) {
      discarded.add(lost.state());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"EACH_CALL", "HANDOFF"})
  void the_states_of_a_late_host_replace_unchanged_ones_and_exactly_the_lost_ones_are_reported(
      Durability durability) {
    ClusterSupervisor first = start("early", durability);
    ClusterSupervisor last = start("late", durability);
    List.of("c-read", "c-conflict").forEach(child -> add(first, child, 1));
    List.of("c-read", "c-conflict").forEach(first::restartChild); // saves the state
    first.close();
    add(last, "c-read", 10);
    add(last, "c-conflict", 10);
    last.close();

    ClusterSupervisor early = start("early", durability);
    assertThat(read(early, "c-read")).isEqualTo(1);
    add(early, "c-conflict", 100);

    start("late", durability);
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(() -> read(early, "c-read") == 11 && !discarded.isEmpty());
    assertThat(read(early, "c-conflict")).isEqualTo(101);
    assertThat(discarded).containsExactly(new StateEvent("c-conflict", "counter", 11, 0));
  }

  @ParameterizedTest
  @EnumSource(names = {"EACH_CALL", "HANDOFF"})
  void the_state_of_a_child_that_was_created_again_without_it_is_reported(Durability durability) {
    ClusterSupervisor first = start("early", durability);
    ClusterSupervisor last = start("late", durability);
    add(first, "c-terminated", 1);
    first.restartChild("c-terminated"); // saves the state
    first.close();
    add(last, "c-read", 10);
    add(last, "c-started", 20);
    add(last, "c-untouched", 30);
    last.close();

    ClusterSupervisor early = start("early", durability);
    assertThat(read(early, "c-read")).isZero();
    early.startChild(ChildSpec.of(StoredCounter.class).named("c-started").build());
    early.terminateChild("c-terminated");
    assertThat(read(early, "c-terminated")).isZero();
    start("late", durability);
    assertThat(read(early, "c-untouched")).isEqualTo(30);

    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(discarded).extracting(StateEvent::state).containsExactlyInAnyOrder(10, 20));
  }

  @Test
  void the_state_of_a_child_that_a_running_cluster_has_purged_is_not_reported() {
    supervision = supervision.withRememberEnded(Duration.ofSeconds(1));
    ClusterSupervisor unknown = start("unknown", Durability.HANDOFF);
    add(unknown, "c-lost", 20);
    unknown.close();
    ClusterSupervisor staying = start("staying", Durability.HANDOFF);
    ClusterSupervisor returning = start("returning", Durability.HANDOFF);
    List<String> children =
        IntStream.range(0, 10).mapToObj(number -> "c-" + number).toList();
    children.forEach(child -> add(staying, child, 10));
    children.forEach(staying::restartChild); // saves the state
    returning.close();
    children.forEach(staying::terminateChild);
    await()
        .atMost(SOON)
        .until(() ->
            RegistryInspector.names(DeliveryControl.node(staying).orElseThrow()).isEmpty());
    children.forEach(child -> assertThat(add(staying, child, 1)).isOne());
    assertThat(read(staying, "c-lost")).isZero();

    start("returning", Durability.HANDOFF);
    start("unknown", Durability.HANDOFF);

    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(discarded).extracting(StateEvent::state).contains(20));
    assertThat(discarded).extracting(StateEvent::state).containsOnly(20);
  }

  /** A kill may precede the observer. The test has many children, because a handoff saves those that move to the late host. */
  @Test
  void a_discarded_state_is_reported_again_after_a_kill() throws IOException {
    List<String> children =
        IntStream.range(0, 30).mapToObj(number -> "c-" + number).toList();
    ClusterSupervisor last = start("late", Durability.EACH_CALL);
    children.forEach(child -> add(last, child, 10));
    last.close();
    ClusterSupervisor early = start("early", Durability.EACH_CALL);
    children.forEach(child -> assertThat(read(early, child)).isZero());
    ClusterSupervisor late = start("late", Durability.EACH_CALL);
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(discarded).extracting(StateEvent::name).containsAll(children));

    Path leftByKill = Files.createDirectory(disks.resolve("killed"));
    try (DirectoryStream<Path> journals = Files.newDirectoryStream(disks.resolve("early"))) {
      for (Path journal : journals) {
        Files.copy(journal, leftByKill.resolve(journal.getFileName()));
      }
    }
    List.of(early, late).forEach(ClusterSupervisor::close);
    discarded.clear();
    start("killed", Durability.EACH_CALL);

    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(discarded).extracting(StateEvent::state).containsOnly(10));
  }

  private ClusterSupervisor start(String name, Durability durability) {
    ClusterOptions options = nodes.options();
    Store store =
        Store.in(disks.resolve(name), options.name(), options.segments(), false, Clock.systemUTC());
    ClusterSupervisor node = new ClusterSupervisor(
        TestNodes.configuration(options.with(store)).with(supervision).named(name),
        List.of(StoredCounter.bean(durability)),
        Subscriptions.NONE,
        this,
        getClass().getClassLoader());
    nodes.register(node);
    node.start();
    return node;
  }
}
