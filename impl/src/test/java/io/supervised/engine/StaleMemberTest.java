package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.engine.testing.TestTimeouts.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.NotExecutedException;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.arbiter.JdbcTieBreaker;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodePartition;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import io.supervised.launcher.TimeFactor;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One of two nodes is evicted and admitted again. The tie-breaker then lets it win a network partition. */
@Tag("proves:state")
@Tag("nodes")
class StaleMemberTest {

  private static final Duration LEASE = TimeFactor.seconds(2);
  private static final List<String> COUNTERS =
      IntStream.range(0, 8).mapToObj(number -> "c-" + number).toList();

  private final LogCapture log = new LogCapture();
  private final List<NodePorts> ports = FreeEndpoints.draw(2);
  private final TestNodes nodes = new TestNodes("stale-member-test");
  private final TestDatabase database = new TestDatabase();

  /** Bit n is set while node n reaches the tie-breaker. */
  private volatile int reaching = 0b11;

  private volatile boolean storeIsDown;
  private boolean stored;
  private Optional<Path> directories = Optional.empty();
  private ClusterSupervisor current;
  private ClusterSupervisor returning;

  @AfterEach
  void close() throws SQLException {
    nodes.close();
    database.close();
    log.close();
  }

  @ParameterizedTest(name = "partitioned: {0}")
  @ValueSource(booleans = {false, true})
  void it_waits_for_the_other_node_if_it_lacks_writes(boolean partitioned) throws Exception {
    Runnable resumeGrid = readmitWithOutdatedGrid(partitioned);

    NodePartition second = letReturningNodeWin();
    resumeGrid.run();
    NodePartition.awaitOwners(node(returning), 1);

    assertUnavailable();
    assertThat(returning.problems().all())
        .filteredOn(problem -> problem.message().matches("SUPV0(7908|1161).*"))
        .hasSize(2)
        .allMatch(problem -> problem.message().endsWith(EngineLog.LOG.keepEvictedNodes()));
    assertThat(log.with("SUPV01160"))
        .isNotEmpty()
        .allMatch(line ->
            line.contains(EngineLog.LOG.reconnectSilentNode(EngineLog.LOG.startEndedNode())));
    second.heal();
    awaitBalance();
    assertThat(problems()).doesNotContain("SUPV07908");
    assertCountersAdvanceTo(3, returning);
  }

  @ParameterizedTest(name = "partitioned: {0}")
  @ValueSource(booleans = {false, true})
  void it_continues_alone_once_it_has_caught_up(boolean partitioned) throws Exception {
    readmitWithOutdatedGrid(partitioned).run();
    awaitBalance();
    NodePartition.awaitOwners(node(returning), 2);
    assertCountersAdvanceTo(3, current);

    var _ = letReturningNodeWin();

    assertCountersAdvanceTo(4, returning);
    assertThat(problems()).doesNotContain("SUPV07908");
  }

  @ParameterizedTest(name = "partitioned: {0}")
  @ValueSource(booleans = {false, true})
  void it_reads_the_missed_writes_from_the_store_if_the_other_node_dies(boolean partitioned)
      throws Exception {
    stored = true;
    outliveOtherNode(readmitWithOutdatedGrid(partitioned));

    assertCountersAdvanceTo(3, returning);
    assertThat(log.with("SUPV07121")).hasSize(1);
  }

  @Test
  void it_reports_that_it_continues_with_its_own_copy_if_the_store_is_unreadable_too()
      throws Exception {
    stored = true;
    Runnable resumeGrid = readmitWithOutdatedGrid(false);
    storeIsDown = true;
    outliveOtherNode(resumeGrid);

    assertCountersAdvanceTo(2, returning);
    assertThat(log.with("SUPV07118")).hasSize(1);
  }

  @ParameterizedTest(name = "partitioned: {0}")
  @ValueSource(booleans = {false, true})
  void without_a_store_it_waits_for_the_operator_if_the_other_node_dies(boolean partitioned)
      throws Exception {
    outliveOtherNode(readmitWithOutdatedGrid(partitioned));
    assertUnavailable();
    current = start(0, partitioned);
    assertUnavailable();

    assertThat(node(returning).lostSegments().all()).hasSize(64);
    assertThat(node(returning).lostSegments().accept()).hasSize(64);

    assertCountersAdvanceTo(2, current);
    assertThat(problems()).doesNotContain("SUPV07908");
  }

  @ParameterizedTest(name = "partitioned: {0}")
  @ValueSource(booleans = {false, true})
  void it_continues_when_the_other_node_restarts_on_its_directory(
      boolean partitioned, @TempDir Path folder) throws Exception {
    directories = Optional.of(folder);
    outliveOtherNode(readmitWithOutdatedGrid(partitioned));
    assertUnavailable();

    current = start(0, partitioned);

    assertCountersAdvanceTo(3, returning);
    assertThat(problems()).doesNotContain("SUPV07908");
    nodes.close(); // before the directories are deleted
  }

  private void assertUnavailable() {
    assertThatThrownBy(() -> returning
            .child(StoredCounter.class, "c-0")
            .within(LEASE)
            .call(counter -> counter.add(0)))
        .isInstanceOf(NotExecutedException.class);
    assertThat(problems()).contains("SUPV07908", ports.get(0).toString());
  }

  private void outliveOtherNode(Runnable resumeGrid) {
    reaching = 0b10;
    FaultInjection.crash(current);
    resumeGrid.run();
    await().atMost(SOON).until(() -> returning.hasQuorum() && returning.nodes().size() == 1);
  }

  /** As after a pause, the data grid of the node has not noticed the eviction. Returns the action that resumes it. */
  private Runnable readmitWithOutdatedGrid(boolean partitioned) throws Exception {
    FutureTask<ClusterSupervisor> other = new FutureTask<>(() -> start(1, partitioned));
    new Thread(other, "starter").start();
    current = start(0, partitioned);
    returning = other.get();
    awaitBalance();
    NodePartition.awaitOwners(node(returning), 2);
    assertCountersAdvanceTo(1, current);

    reaching = 0b01;
    Runnable resumeGrid = NodePartition.pauseGrid(node(returning));
    node(returning).faults().network().silence(true);
    await().atMost(SOON).until(() -> current.hasQuorum() && current.nodes().size() == 1);
    assertCountersAdvanceTo(2, current);
    node(returning).faults().network().silence(false);
    await().atMost(SOON).until(() -> returning.hasQuorum() && current.nodes().size() == 2);
    return resumeGrid;
  }

  private NodePartition letReturningNodeWin() {
    reaching = 0b10;
    NodePartition partition = new NodePartition(node(current));
    await().atMost(SOON).until(() -> returning.hasQuorum() && returning.nodes().size() == 1);
    return partition;
  }

  private String problems() {
    return returning.problems().toString();
  }

  private void awaitBalance() {
    await()
        .atMost(SOON)
        .until(() -> current.hasQuorum() && TestNodes.areBalanced(List.of(current, returning)));
  }

  private static void assertCountersAdvanceTo(int expected, ClusterSupervisor caller) {
    assertThat(COUNTERS.stream().map(name -> StoredCounter.add(caller, name, 1)))
        .containsOnly(expected);
  }

  private ClusterSupervisor start(int number, boolean partitioned) {
    ClusterOptions options = new ClusterOptions(
        nodes.options().name(),
        new HostsDiscovery(ports.get(number), ports),
        64,
        partitioned,
        START);
    if (stored) {
      options = options.with(
          DatabaseStore.in(this::storeSource, options.name(), 64, Clock.systemUTC(), true));
    }
    if (directories.isPresent()) {
      Path own = directories.get().resolve("node-" + number);
      options = options.with(Store.in(own, options.name(), 64, false, Clock.systemUTC()));
    }
    JdbcTieBreaker arbiter = new JdbcTieBreaker(() -> source(number), options.name(), SOON, true);
    return nodes.start(
        TestNodes.configuration(options)
            .with(new OwnershipOptions(
                LEASE,
                OptionalInt.empty(),
                true,
                false,
                Optional.of(arbiter),
                OwnershipOptions.DEFAULT_WAIT_FOR_SILENT,
                FormatGate.CURRENT))
            .named("node-" + number),
        StoredCounter.bean(Durability.EACH_CALL));
  }

  private DataSource storeSource() {
    if (storeIsDown) {
      throw new IllegalStateException("the store is unreachable");
    }
    return database.source();
  }

  private DataSource source(int number) {
    if ((reaching & (1 << number)) == 0) {
      throw new IllegalStateException("the database is unreachable");
    }
    return database.source();
  }

  private static Node node(ClusterSupervisor supervisor) {
    return supervisor.slot.current().orElseThrow();
  }
}
