package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.LONG_LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.tls.TestSecrets;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.arbiter.JdbcNodeTable;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestTimeouts;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real nodes that join, leave and change their lists, while counters keep their state. */
@Tag("nodes")
@Tag("proves:elastic")
class ElasticMembershipTest {

  private static final String CLUSTER = "elastic-test";
  private static final List<String> NAMES =
      IntStream.range(0, 12).mapToObj(number -> "c-" + number).toList();

  private final TestNodes nodes = new TestNodes(CLUSTER);
  private final List<NodePorts> places = FreeEndpoints.draw(4);
  private final TestDatabase database = new TestDatabase();
  private volatile boolean outage;
  private int count;

  @AfterEach
  void stop() throws SQLException {
    nodes.close();
    database.close();
  }

  @Test
  void an_unlisted_node_joins_and_then_replaces_a_listed_host() {
    List<NodePorts> before = places.subList(0, 3);
    List<NodePorts> after = places.subList(1, 4);
    CompletableFuture<ClusterSupervisor> starting =
        CompletableFuture.supplyAsync(() -> listing(0, before), task -> new Thread(task).start());
    ClusterSupervisor b = listing(1, before);
    ClusterSupervisor a = starting.join();
    ClusterSupervisor c = listing(2, before);
    ClusterSupervisor d = listing(3, before);
    increment(d);

    b.close();
    b = listing(1, after);
    awaitProblems(d, "hosts-changing");
    increment(b);
    c.close();
    c = listing(2, after);
    increment(c);
    a.close();
    awaitProblems(d);

    b.close(); // of the old list, only one host remains
    increment(d);
  }

  @Test
  @Tag("gate")
  void nodes_discover_each_other_in_the_database_outlast_its_outage_and_shrink_to_one() {
    ClusterSupervisor a = registering(0, TestTimeouts.START);
    increment(a);
    ClusterSupervisor b = registering(1, TestTimeouts.START);
    assertThat(b.nodes()).hasSize(2);

    outage = true;
    awaitProblems(b, "discovery-failing");
    increment(b);
    outage = false;
    awaitProblems(b);

    a.close();
    increment(b);
    b.close();
    assertThat(registering(2, TestTimeouts.START).nodes()).hasSize(1);
  }

  @Test
  void a_node_does_not_start_without_the_database() {
    outage = true;
    assertThatThrownBy(() -> registering(0, Duration.ofMillis(100)))
        .hasMessageContaining("SUPV03100");
  }

  private void increment(ClusterSupervisor node) {
    count++;
    assertThat(NAMES.stream().map(name -> StoredCounter.add(node, name, 1))).containsOnly(count);
  }

  private static void awaitProblems(ClusterSupervisor node, String... kinds) {
    await()
        .atMost(TestTimeouts.SOON)
        .untilAsserted(
            () -> assertThat(node.problems().all().stream().map(Problem::kind).distinct())
                .containsExactly(kinds));
  }

  private ClusterSupervisor listing(int number, List<NodePorts> list) {
    return start(
        number,
        new ClusterOptions(
                CLUSTER,
                new HostsDiscovery(places.get(number), list),
                16,
                false,
                TestTimeouts.START)
            .with(TestSecrets.USUAL));
  }

  private ClusterSupervisor registering(int number, Duration timeout) {
    Discovery discovery = new DatabaseDiscovery(
        places.get(number), new JdbcNodeTable(this::source, CLUSTER, true), Duration.ofMinutes(10));
    return start(number, new ClusterOptions(CLUSTER, discovery, 16, true, timeout));
  }

  private DataSource source() {
    if (outage) {
      throw new IllegalStateException("the database is down");
    }
    return database.source();
  }

  private ClusterSupervisor start(int number, ClusterOptions options) {
    return nodes.start(
        nodes.configuration().in(options).with(LONG_LEASE).named("n" + number),
        StoredCounter.bean(Durability.EACH_CALL));
  }
}
