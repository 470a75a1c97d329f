package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.StateUnavailableException;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodePartition;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.directory.BeanChildren;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With one replica, the failure of any node takes all copies of some segments. */
@Tag("nodes")
@Tag("proves:replicas")
class PartitionedStateTest {

  private static final List<String> NAMES =
      IntStream.range(0, 40).mapToObj(number -> "c-" + number).toList();

  @TempDir
  private Path directory;

  private final TestNodes nodes = new TestNodes("partitioned-state-test");
  private final ClusterOptions single = copies(1);

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @Test
  @Tag("gate")
  void children_without_a_replica_are_unavailable_until_the_loss_is_accepted(@TempDir Path folder) {
    AdminOptions admin =
        new AdminOptions(TestPorts.draw(), "127.0.0.1", Optional.of(BackupCluster.TOKEN), false);
    ClusterSupervisor a = nodes.start(
        nodes.configuration().in(single).with(admin).named("a"),
        StoredCounter.bean(Durability.EACH_CALL));
    ClusterSupervisor b = start("b", single);
    fill(List.of(a, b));
    List<String> lost = childrenOf(b);

    FaultInjection.crash(b);

    assertUnavailable(a, lost);
    assertThatThrownBy(() -> a.terminateChild(lost.get(0)))
        .isInstanceOf(StateUnavailableException.class);
    assertThat(BackupCluster.command(a, 0, "accept-loss", "--dry-run", "--json"))
        .contains("\"segments\":" + single.segments() / 2, "SUPV07213");
    assertThat(BackupCluster.command(a, 1, "backup", folder.resolve("backup")))
        .contains("SUPV07201");
    assertThat(node(a).lostSegments().accept()).hasSize(single.segments() / 2);
    assertThat(problems(a)).isEmpty();
    NAMES.forEach(
        name -> assertThat(StoredCounter.add(a, name, 1)).isIn(101, lost.contains(name) ? 1 : 101));
  }

  @Test
  void a_full_restart_waits_for_the_directory_of_a_replica_and_opens_in_either_mode() {
    ClusterSupervisor a = start("a", single.with(disk("a")));
    ClusterSupervisor b = start("b", single.with(disk("b")));
    fill(List.of(a, b));
    List<String> lost = childrenOf(b);
    FaultInjection.pause(b); // or it could still read from the other node
    FaultInjection.crash(a);
    FaultInjection.crash(b);

    ClusterSupervisor first = start("a", single.with(disk("a")));
    assertUnavailable(first, lost);
    ClusterSupervisor second = start("b", single.with(disk("b")));
    assertRecovers(first);

    second.close();
    first.close();
    try (ClusterSupervisor replicated = start("a", nodes.options().with(disk("a")))) {
      assertCounts(replicated, 102);
    }
    assertCounts(start("a", single.with(disk("a"))), 103);
  }

  /** The journals of two crashed nodes, with replica state 1. */
  @Test
  void stored_replica_states_show_which_segments_are_in_sync() throws IOException {
    for (String host : List.of("a", "b")) {
      try (InputStream journal =
          getClass().getResourceAsStream("/store/replica-" + host + ".journal")) {
        Files.copy(
            journal,
            Files.createDirectories(directory.resolve(host)).resolve(host + "-1-1.journal"));
      }
    }
    ClusterSupervisor a = start("a", single.with(disk("a")));
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(problems(a)).singleElement().asString().contains("SUPV02400", "[b]"));
    start("b", single.with(disk("b")));
    assertRecovers(a);
  }

  @Test
  @Tag("gate")
  void a_failover_needs_no_new_topology() {
    ClusterSupervisor a = start("a", copies(2));
    ClusterSupervisor b = start("b", copies(2));
    fill(List.of(a, b));
    ChildRegistry registry = NodePartition.freezeTopology(node(a));
    long topology = registry.view().topology();

    FaultInjection.crash(b);

    await().atMost(SOON).untilAsserted(() -> {
      assertThat(a.localChildren()).hasSameSizeAs(NAMES);
      assertThat(NAMES)
          .map(name -> registry.guard().confirmed(name, registry.view()))
          .allMatch(view -> view.topology() == topology && view.members().size() == 1);
    });
    FaultInjection.crash(a); // a shutdown would wait for that topology
  }

  @Test
  void a_database_replaces_lost_replicas() {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    Supplier<Store> rows = () ->
        DatabaseStore.in(() -> database, single.name(), single.segments(), Clock.systemUTC(), true);
    ClusterSupervisor a = start("a", single.with(rows.get()));
    ClusterSupervisor b = start("b", single.with(rows.get()));
    fill(List.of(a, b));

    assertThat(a.children()).hasSameSizeAs(NAMES);
    FaultInjection.crash(b);

    await().atMost(SOON).until(() -> a.nodes().size() == 1);
    assertRecovers(a);
  }

  @Test
  void four_of_six_nodes_that_stop_at_once_hand_off_their_copies() throws Exception {
    ClusterOptions options = copies(2);
    List<ClusterSupervisor> all =
        IntStream.range(0, 6).mapToObj(number -> start("n" + number, options)).toList();
    fill(all);

    List<Thread> stops =
        all.subList(0, 4).stream().map(node -> new Thread(node::close)).toList();
    stops.forEach(Thread::start);
    for (Thread stop : stops) {
      stop.join();
    }

    assertRecovers(all.get(5));
  }

  @Test
  void a_node_hands_off_its_copies_although_the_coordinator_has_ignored_its_request_to_leave() {
    ClusterSupervisor a = start("a", single);
    ClusterSupervisor b = start("b", single);
    fill(List.of(a, b));
    NodePartition.ignoreNextLeave(node(a));

    b.close();

    assertRecovers(a);
  }

  @Test
  void nodes_that_stop_hand_their_copies_to_a_node_that_has_no_quorum_without_them() {
    List<NodePorts> hosts = FreeEndpoints.draw(3);
    List<ClusterOptions> listed = hosts.stream()
        .map(host -> new ClusterOptions(
                "partitioned-hosts",
                new HostsDiscovery(host, hosts),
                single.segments(),
                true,
                single.startTimeout())
            .partitioned(single.replicas()))
        .toList();
    CompletableFuture<ClusterSupervisor> starting = CompletableFuture.supplyAsync(
        () -> start("b", listed.get(1)), task -> new Thread(task).start());
    ClusterSupervisor a = start("a", listed.get(0));
    fill(List.of(a, starting.join()));

    starting.join().close();
    await().atMost(SOON).until(() -> !node(a).monitor().health(true).ready());
    ClusterSupervisor c = start("c", listed.get(2));

    assertRecovers(c);
  }

  private static void fill(List<ClusterSupervisor> all) {
    NAMES.forEach(name -> StoredCounter.add(all.get(0), name, 100));
    await().atMost(SOON).until(() -> TestNodes.areSettled(all, NAMES));
  }

  private static List<String> childrenOf(ClusterSupervisor node) {
    return NAMES.stream()
        .filter(name -> node.nodeFor(name).equals(Optional.of(node.localNode())))
        .toList();
  }

  private static void assertUnavailable(ClusterSupervisor node, List<String> lost) {
    await().atMost(SOON).until(() -> !problems(node).isEmpty());
    assertThat(lost)
        .isNotEmpty()
        .allSatisfy(name -> assertThatThrownBy(() -> StoredCounter.add(node, name, 1))
            .isInstanceOf(StateUnavailableException.class)
            .hasMessageContaining("SUPV02450"));
    assertThat(problems(node)).singleElement().asString().contains("SUPV02400", "[b]");
    BeanChildren counters = node(node)
        .directory()
        .childrenOf(StoredCounter.bean(Durability.EACH_CALL).name(), "");
    List<ThrowingCallable> questions = List.of(
        counters::count,
        () -> counters.page(null, 100, (name, entry) -> name, (names, next) -> names),
        () -> node.exists(lost.get(0)),
        () -> node.isPassivated(lost.get(0)),
        () -> node.passivatedChildren(null, 100),
        node::countPassivatedChildren);
    assertThat(questions)
        .allSatisfy(
            question -> assertThatThrownBy(question).isInstanceOf(StateUnavailableException.class));
  }

  private static void assertRecovers(ClusterSupervisor node) {
    await()
        .atMost(SOON)
        .ignoreException(StateUnavailableException.class)
        .until(() -> NAMES.stream().allMatch(name -> StoredCounter.read(node, name) >= 0));
    assertCounts(node, 101);
    assertThat(problems(node)).isEmpty();
  }

  private static void assertCounts(ClusterSupervisor node, int next) {
    assertThat(NAMES.stream().map(name -> StoredCounter.add(node, name, 1))).containsOnly(next);
  }

  private static List<String> problems(ClusterSupervisor supervisor) {
    return node(supervisor).monitor().problems(SOON).all().stream()
        .filter(problem -> problem.kind().equals("state-unavailable"))
        .map(Problem::message)
        .toList();
  }

  private static Node node(ClusterSupervisor supervisor) {
    return supervisor.slot.current().orElseThrow();
  }

  private ClusterOptions copies(int copies) {
    return nodes.options().partitioned(new ReplicaOptions(copies, Optional.empty()));
  }

  private Store disk(String host) {
    return Store.in(
        directory.resolve(host), single.name(), single.segments(), false, Clock.systemUTC());
  }

  private ClusterSupervisor start(String name, ClusterOptions options) {
    return nodes.start(
        nodes.configuration().in(options).named(name), StoredCounter.bean(Durability.EACH_CALL));
  }
}
