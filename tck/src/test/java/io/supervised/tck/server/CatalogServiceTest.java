package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/** Runs {@code examples/catalog-service} on two servers that are set up for production. */
@Tag("servers")
class CatalogServiceTest {

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("io.supervised.tck.server.JobsInTransactionsTest#wildFly")
  void its_jobs_keep_their_order_report_their_failures_and_recur(ApplicationServer server)
      throws IOException {
    try {
      server.obtain();
    } catch (Server.MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
    try (ProductionCluster cluster =
        new ProductionCluster(server, "catalog", ShopWar::catalogService)) {
      Questions a = start(cluster).questions();

      put(a, "tea", "Tea", 403);
      put(a, "tea", "Black Tea", 429);
      put(a, "tea", "Green Tea", 450);
      put(a, "cup", "Cup", 0);
      a.send("PUT", "shop/sellers/ada/export/schedule?cron=*+*+*+*+*", "");

      Starting.holds(() ->
          assertThat(a.get("shop/products/tea")).contains("\"listedCents\":450", "green tea"));
      Starting.holds(() -> assertThat(a.get("shop/products/listings/failed"))
          .contains("\"sku\":\"cup\"", "Listing.java"));
      assertThat(a.get("shop/products/cup")).contains("does not accept 0 cents");
      Starting.holds(
          () -> assertThat(a.get("shop/sellers/ada/export")).isEqualTo("cup 0\ntea 450"));

      assertThat(a.send("POST", "shop/sellers/bob/export", "")).isEqualTo("CREATED");
      assertThat(a.get("shop/sellers/bob/export/events"))
          .contains("data:", "\"status\":\"SUCCEEDED\"");
      assertThat(a.get("shop/products/tea")).contains("\"listedCents\":450");
    }
  }

  private static ServerNode start(ProductionCluster cluster) throws IOException {
    List<ServerNode> nodes = cluster.start(2, Map.of());
    for (ServerNode node : nodes) {
      ProductionCluster.awaitReadiness(node);
      Starting.holds(() ->
          assertThat(node.questions().get("shop/products/listings/failed")).isEqualTo("[]"));
    }
    return nodes.getFirst();
  }

  private static void put(Questions node, String sku, String title, int cents) {
    node.send(
        "PUT",
        "shop/products/" + sku,
        "{\"seller\":\"ada\",\"title\":\"%s\",\"cents\":%d}".formatted(title, cents));
  }
}
