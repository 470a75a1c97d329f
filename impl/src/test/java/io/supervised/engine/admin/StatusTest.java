package io.supervised.engine.admin;

import static io.supervised.engine.admin.ShopCluster.command;
import static io.supervised.engine.testing.TestTimeouts.LONG_LEASE;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.SupervisedException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.ShopCluster.Order;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.version.BuildVersion;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.peer.DatabaseDiscovery;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.arbiter.JdbcNodeTable;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nodes")
class StatusTest {

  private static final String CLUSTER = "status-test";
  private static final Duration LEASE = Duration.ofSeconds(1);

  private volatile boolean outage;

  @Test
  void a_database_outage_that_stops_all_children_is_reported_as_such() throws SQLException {
    try (TestDatabase database = new TestDatabase();
        TestNodes nodes = new TestNodes(CLUSTER)) {
      ClusterSupervisor node = startWithDiscoveryIn(database, nodes);
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(command(node, "status", "--check"))
              .contains("\"active\":1")
              .doesNotContain("exit"));

      outage = true;
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(command(node, "status", "--check"))
              .containsPattern("SUPV01162[^\"]*supervised.transport.outage-tolerance")
              .doesNotContain("\"active\":1")
              .endsWith("exit 1"));
      assertThat(command(node, "status")).doesNotContain("exit");
      assertThat(command(node, "children")).doesNotContain("ACTIVE");
      assertThatThrownBy(() ->
              node.child(Order.class, "order").within(Duration.ofMillis(50)).call(Order::card))
          .isInstanceOf(SupervisedException.class);
      assertThat(command(node, "top")).contains("\"errorPercent\":100");
      outage = false;
    }
  }

  private ClusterSupervisor startWithDiscoveryIn(TestDatabase database, TestNodes nodes) {
    DataSource source = TestDatabase.sourceOf(() -> {
      if (outage) {
        throw new SQLException("Connection refused");
      }
      return database.source().getConnection();
    });
    DatabaseDiscovery discovery = new DatabaseDiscovery(
        FreeEndpoints.draw(1).get(0),
        new JdbcNodeTable(() -> source, CLUSTER, true),
        LEASE.multipliedBy(4));
    return nodes.start(
        nodes
            .configuration()
            .in(new ClusterOptions(CLUSTER, discovery, 16, false, TestTimeouts.START))
            .with(new OwnershipOptions(
                LEASE,
                OptionalInt.empty(),
                true,
                false,
                Optional.empty(),
                OwnershipOptions.DEFAULT_WAIT_FOR_SILENT,
                FormatGate.CURRENT))
            .with(new AdminOptions(
                TestPorts.draw(), "127.0.0.1", Optional.of(ShopCluster.TOKEN), false))
            .named("north"),
        SupervisedBean.of("order", Order.class, InstanceFactory.of(Order::new)));
  }

  @Test
  void the_reports_cover_the_stores_callers_and_passivated_children_of_all_nodes(
      @TempDir Path folder) {
    try (ShopCluster cluster = new ShopCluster(CLUSTER)) {
      ClusterSupervisor asked = cluster.start("north", folder.resolve("north"), Order::new);
      ClusterSupervisor other = cluster.start("south", folder.resolve("south"), Order::new);
      ShopCluster.passivatedCart(other, "cart-1", 1);
      assertThatThrownBy(ShopCluster.order(other, "shipped")::cancel)
          .isInstanceOf(IOException.class);

      await().atMost(SOON).untilAsserted(() -> {
        assertThat(command(asked, "top")).contains("\"callerCalls\":2,\"callerErrors\":1,");
        assertThat(command(asked, "beans"))
            .containsPattern("\"cart\",\"children\":0[^}]*\"passivated\":1");
        assertThat(command(asked, "nodes"))
            .containsPattern(
                "\"south\",\"location\":[^}]*\"continue\",\"failing\":false[^}]*\"backlog\":0");
      });
    }
  }

  @Test
  void the_commit_of_the_build_is_logged_and_shown() {
    String commit = BuildVersion.RUNNING.commit();
    LogCapture log = new LogCapture();
    try (TestNodes nodes = new TestNodes("commit-status-test")) {
      ClusterSupervisor node = nodes.start(
          new AdminOptions(TestPorts.draw(), "127.0.0.1", Optional.of(ShopCluster.TOKEN), false),
          "only");

      assertThat(log.with("SUPV00001"))
          .anySatisfy(line -> assertThat(line).contains("commit-status-test", "commit " + commit));
      assertThat(command(node, "nodes")).contains("\"commit\":\"" + commit + "\"");
      assertThat(command(node, "nodes"))
          .containsPattern(
              "\"release\":\"(\\p{XDigit}{8})\".*\"releases\":\\[\\{\"release\":\"\\1\",\"nodes\":1,\"running\":\\d+}]");
    } finally {
      log.close();
    }
  }

  @Test
  void the_format_level_is_shown_and_its_rise_is_logged() {
    int newer = FormatGate.CURRENT + 1;
    LogCapture log = new LogCapture();
    try (TestNodes nodes = new TestNodes("format-status-test")) {
      OwnershipOptions usual = LONG_LEASE;
      OwnershipOptions next = new OwnershipOptions(
          usual.lease(),
          usual.quorum(),
          usual.trustsRefusals(),
          usual.available(),
          usual.tieBreaker(),
          usual.waitForSilent(),
          newer);
      ClusterSupervisor old = nodes.start(nodes.configuration().named("old"));
      ClusterSupervisor node = nodes.start(nodes
          .configuration()
          .with(next)
          .with(new AdminOptions(
              TestPorts.draw(), "127.0.0.1", Optional.of(ShopCluster.TOKEN), false))
          .named("new"));

      assertThat(List.of(command(node, "status"), command(node, "nodes")))
          .allSatisfy(report -> assertThat(report)
              .contains("\"formatLevel\":" + FormatGate.CURRENT + ",")
              .containsPattern("\"node\":\"old\"[^}]*\"formatLevel\":" + FormatGate.CURRENT)
              .containsPattern("\"node\":\"new\"[^}]*\"formatLevel\":" + newer));
      assertThat(log.with("SUPV07210")).isEmpty();

      old.close();

      await().atMost(SOON).until(() -> !log.with("SUPV07210").isEmpty());
      assertThat(command(node, "status")).contains("\"formatLevel\":" + newer + ",");
    } finally {
      log.close();
    }
  }

  @Test
  void the_last_backup_is_known_to_other_nodes_and_after_a_restart(@TempDir Path folder) {
    try (ShopCluster cluster = new ShopCluster("backup-status-test")) {
      ClusterSupervisor north = cluster.start("north", folder.resolve("north"), Order::new);
      ClusterSupervisor south = cluster.start("south", folder.resolve("south"), Order::new);
      assertThat(command(south, "status")).doesNotContain("lastBackup");

      String taken = command(north, "backup", folder.resolve("backup").toString())
          .replaceAll("(?s).*\"taken\":\"([^.Z]+).*", "$1");

      String recorded = "\"lastBackup\":\"" + taken + "Z";
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(command(south, "status")).contains(recorded));
      north.close();
      south.close();
      ClusterSupervisor restarted = cluster.start("south", folder.resolve("south"), Order::new);
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(command(restarted, "status")).contains(recorded));
    }
  }
}
