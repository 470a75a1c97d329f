package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.LONG_LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.StartupException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.tls.TestSecrets;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.arbiter.JdbcNodeTable;
import io.supervised.engine.jdbc.arbiter.JdbcTieBreaker;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestTimeouts;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real nodes whose data sources lead to the cluster's database, to a copy of it, or nowhere. */
@Tag("nodes")
@Tag("proves:one-database")
class SharedDatabaseTest {

  private static final String CLUSTER = "shared-database-test";

  private final LogCapture log = new LogCapture();
  private final TestNodes nodes = new TestNodes(CLUSTER);
  private final TestDatabase production = new TestDatabase();
  private final TestDatabase staging = new TestDatabase();

  @AfterEach
  void stop() throws SQLException {
    nodes.close();
    log.close();
    production.close();
    staging.close();
  }

  @Test
  @Tag("gate")
  void a_node_on_a_copy_of_the_store_is_refused_before_it_imports_anything() throws SQLException {
    ClusterSupervisor first = start("first", storing(production));
    StoredCounter.add(first, "c-1", 1);
    first.close();
    copyToStaging();
    ClusterSupervisor tester = start("tester", storing(staging));
    StoredCounter.add(tester, "c-test", 1);
    tester.close();
    ClusterSupervisor member = start("member", storing(production));

    assertThatThrownBy(() -> start("tester", storing(staging)))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll("SUPV04502", "supervised.store.data-source", "'member'");

    assertThat(member.exists("c-test")).isFalse();
    assertThat(StoredCounter.read(start("next", storing(production)), "c-1")).isEqualTo(1);
  }

  @Test
  void a_node_that_finds_the_members_in_a_copied_table_is_refused() throws SQLException {
    List<NodePorts> places = FreeEndpoints.draw(2);
    ClusterSupervisor member = start("member", registering(places.get(0), production));
    copyToStaging();

    assertThatThrownBy(() -> start("tester", registering(places.get(1), staging)))
        .hasMessageContainingAll("SUPV04502", "supervised.transport.data-source");
    assertThat(member.nodes()).hasSize(1);
  }

  @Test
  void a_copy_that_starts_while_the_original_is_stopped_forgets_its_addresses() throws Exception {
    List<NodePorts> places = FreeEndpoints.draw(2);
    ClusterSupervisor member = start("member", registering(places.get(0), production));
    copyToStaging();
    member.close();
    ClusterSupervisor tester = start("tester", registering(places.get(1), staging));
    StoredCounter.add(tester, "c-test", 1);
    await().atMost(TestTimeouts.SOON).until(() -> !log.with("SUPV03119").isEmpty());

    ClusterSupervisor restarted = start("member", registering(places.get(0), production));

    assertThat(restarted.nodes()).hasSize(1);
    assertThat(restarted.exists("c-test")).isFalse();
  }

  @Test
  @Tag("gate")
  void a_node_with_another_tie_breaker_is_refused() {
    start("member", arbitrated(production));

    assertThatThrownBy(() -> start("other", arbitrated(staging)))
        .hasMessageContainingAll("SUPV04502", "supervised.quorum.data-source");
  }

  @Test
  void members_with_and_without_a_store_are_a_problem_until_all_have_one() {
    ClusterSupervisor without = start("without", nodes.configuration());
    StoredCounter.add(without, "c-1", 1);
    ClusterSupervisor with = start("with", storing(production));
    await().atMost(TestTimeouts.SOON).until(() -> kinds(with).contains("store-mixed"));

    without.close();
    await().atMost(TestTimeouts.SOON).until(() -> kinds(with).isEmpty());
    assertThat(StoredCounter.read(with, "c-1")).isEqualTo(1);
  }

  private static List<String> kinds(ClusterSupervisor node) {
    return node.problems().all().stream().map(Problem::kind).toList();
  }

  private void copyToStaging() throws SQLException {
    try (Connection connection = production.source().getConnection();
        Statement statement = connection.createStatement();
        ResultSet script = statement.executeQuery("SCRIPT")) {
      while (script.next()) {
        staging.execute(script.getString(1));
      }
    }
  }

  private Configuration storing(TestDatabase database) {
    ClusterOptions options = nodes.options();
    return nodes
        .configuration()
        .in(options.with(DatabaseStore.in(
            database::source, CLUSTER, options.segments(), Clock.systemUTC(), true)));
  }

  private Configuration registering(NodePorts place, TestDatabase database) {
    DatabaseDiscovery discovery = new DatabaseDiscovery(
        place, new JdbcNodeTable(database::source, CLUSTER, true), Duration.ofMinutes(10));
    return nodes
        .configuration()
        .in(new ClusterOptions(CLUSTER, discovery, 16, true, TestTimeouts.START)
            .with(TestSecrets.USUAL));
  }

  private Configuration arbitrated(TestDatabase database) {
    return nodes
        .configuration()
        .with(new OwnershipOptions(
            LONG_LEASE.lease(),
            OptionalInt.empty(),
            true,
            false,
            Optional.of(new JdbcTieBreaker(database::source, CLUSTER, TestTimeouts.SOON, true)),
            OwnershipOptions.DEFAULT_WAIT_FOR_SILENT,
            FormatGate.CURRENT));
  }

  private ClusterSupervisor start(String name, Configuration configuration) {
    return nodes.start(configuration.named(name), StoredCounter.bean(Durability.EACH_CALL));
  }
}
