package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.Eventually;
import io.supervised.tck.server.LoadBalancer.Target;
import io.supervised.tck.server.ShopClient.Reply;
import io.supervised.tck.server.ShopClient.Request;
import io.supervised.tck.server.kind.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the order service on three WildFly nodes, set up for production, through a rolling deployment and a rollback under load. It takes
 * minutes, so it runs only with {@code -Dreleases=true}.
 */
@Tag("servers")
@Tag("deployments")
@EnabledIfSystemProperty(named = "releases", matches = "true")
@EnabledIfSystemProperty(named = "supervised.tck.servers", matches = "all|.*wildfly.*")
class ReleasesUnderLoadTest {

  private static final int NODES = 3;
  private static final int STOCK = 1_000_000;
  private static final int STATUSES_PER_ORDER = 3;
  private static final String MANAGER = "ada";

  private static final Map<String, String> SETTINGS = Map.of(
      "shop.user.ada.password", ShopClient.PASSWORD,
      "shop.user.ada.role", "manager",
      "shop.user.bob.password", ShopClient.PASSWORD);

  private final LoadBalancer balancer = new LoadBalancer();
  private final List<Target> targets = new ArrayList<>();
  private ProductionCluster cluster;
  private List<Path> wars;

  @AfterEach
  void end() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void no_call_fails_and_no_value_is_lost(@TempDir Path folder) throws IOException {
    start(folder);
    ReleaseLoad load = new ReleaseLoad(balancer);
    try (load) {
      load.awaitProgress();
      assertThat(load.failures()).as("failures with one release").isEmpty();
      for (int release : List.of(2, 1)) {
        load.forgetCrossings();
        for (int node = 0; node < NODES; node++) {
          deploy(node, release);
          load.awaitProgress();
          // Most orders start on release 1 now, so those of each kind must move.
          if (targets.stream().filter(target -> target.release() == 2).count() == 1) {
            report("changes sent to orders on release 1: " + load.awaitCrossings());
          }
        }
      }
    }
    report("%d orders, with %d requests to release 1 and %d to release 2"
        .formatted(load.orders(), balancer.requestsTo(1), balancer.requestsTo(2)));

    report(load.checkAll(targets.get(0)) + " values checked through release 1");
    // Release 1 has retained the values of the new fields, but only release 2 can show them.
    deploy(0, 2);
    report(load.checkAll(targets.get(0)) + " values checked through release 2");
    report(load.failures().size() + " failures");
    assertThat(load.failures()).isEmpty();
    assertMessagesAndEventsArrivedOnce(load.orders());
  }

  private void start(Path folder) throws IOException {
    report("starting");
    cluster = new ProductionCluster(
        (ApplicationServer) Servers.named("wildfly"), "releases", own -> ShopRelease.war(1, own));
    wars = List.of(cluster.war(), ShopRelease.war(2, folder));
    cluster.start(NODES, SETTINGS).forEach(node -> targets.add(new Target(node, 1)));
    targets.forEach(this::awaitReady);
    balancer.routeTo(targets);
    balancer.send(balancer.any(), MANAGER, Request.restock(ShopLoad.SKU, STOCK));
  }

  /** Replaces the application of one server. Its node leaves the cluster, and a new one joins. */
  private void deploy(int index, int release) {
    ServerNode node = targets.remove(index).node();
    balancer.routeTo(targets);
    node.deploy(wars.get(release - 1));
    targets.add(index, new Target(node, release));
    awaitReady(targets.get(index));
    balancer.routeTo(targets);
  }

  private void awaitReady(Target target) {
    ServerNode node = target.node();
    Starting.holds(() -> {
      node.requireAlive();
      assertThat(node.questions().get("shop/release"))
          .isEqualTo("release %d, nodes %d", target.release(), NODES);
    });
    ProductionCluster.awaitReadiness(node);
    report("node " + node.name() + " runs release " + target.release());
  }

  private void assertMessagesAndEventsArrivedOnce(int orders) {
    Eventually.holds(() -> {
      Reply stock = balancer.send(balancer.any(), MANAGER, Request.get("reports/" + ShopLoad.SKU));
      assertThat(stock.member("sold")).isEqualTo(Integer.toString(orders));
      assertThat(stock.member("available")).isEqualTo(Integer.toString(STOCK - orders));
      assertThat(historyEntries()).isEqualTo(orders * STATUSES_PER_ORDER);
    });
  }

  private int historyEntries() throws SQLException {
    try (Connection connection = cluster.database().getConnection();
        Statement select = connection.createStatement();
        ResultSet count = select.executeQuery("SELECT COUNT(*) FROM HistoryEntry")) {
      assertThat(count.next()).isTrue();
      return count.getInt(1);
    }
  }

  /** The time relates a step to the logs of the nodes. */
  private static void report(String step) {
    System.out.println(Instant.now() + " " + step);
  }
}
