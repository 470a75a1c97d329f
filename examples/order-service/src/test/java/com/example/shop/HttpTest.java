package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import jakarta.ws.rs.SeBootstrap;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Iterator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Jersey looks up the only CDI container, so this cluster has one node. */
@Tag("nodes")
@SupervisedCluster(nodes = 1, settings = "supervised.call.deadline=1m")
class HttpTest {

  // Grizzly closes the connection after a request that offers an upgrade to HTTP/2.
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private SeBootstrap.Instance server;

  @BeforeEach
  void listen() throws Exception {
    server = Main.listen(SeBootstrap.Configuration.FREE_PORT);
  }

  @AfterEach
  void stop() {
    server.stop().toCompletableFuture().join();
  }

  @Test
  @Timeout(300)
  void retries_take_effect_once_and_invalid_requests_none(TestCluster cluster) throws Exception {
    for (int attempt = 0; attempt < 2; attempt++) {
      expect(200, "POST", "stock/tea", "delivery-1", "{\"quantity\":10}");
      expect(200, "PUT", "orders/1", "", "{\"sku\":\"tea\",\"quantity\":3}");
    }
    cluster.awaitDeliveries();
    HttpRequest follow = HttpRequest.newBuilder(
            server.configuration().baseUri().resolve("orders/1/events"))
        .build();
    String receipt;
    try (Stream<String> lines =
        client.send(follow, HttpResponse.BodyHandlers.ofLines()).body()) {
      Iterator<String> events = lines.filter(line -> line.startsWith("data:")).iterator();
      assertTrue(events.next().contains("\"status\":\"AWAITING_PAYMENT\""));
      receipt = expect(200, "POST", "orders/1/payment", "payment-1", "");
      assertEquals("data: " + receipt, events.next());
    }
    assertEquals(receipt, expect(200, "POST", "orders/1/payment", "payment-1", ""));

    expect(409, "POST", "orders/1/payment", "payment-2", "");
    expect(409, "POST", "stock/tea", "delivery-1", "{\"quantity\":99}");
    expect(400, "POST", "orders/1/payment", "", "");
    expect(400, "PUT", "orders/2", "", "{\"sku\":\"tea\",\"quantity\":-1}");
    expect(400, "PUT", "orders/2", "", "{");
    expect(404, "GET", "orders/2/events", "", "");
    expect(404, "GET", "orders/2", "", "");
    expect(200, "GET", "orders/1/history", "", "");
    expect(204, "PUT", "stock/coffee/weekly", "", "{\"quantity\":5}");
    assertEquals("[\"1\"]", expect(200, "GET", "orders", "", ""));
    assertTrue(
        expect(200, "GET", "orders/own/search?status=PAID", "", "").contains("\"id\":\"1\""));
    assertEquals("{\"rows\":[]}", expect(200, "GET", "orders/own/search?status=CANCELLED", "", ""));
    expect(400, "GET", "orders/own/search?from=1", "", "");
    assertEquals("{\"available\":7}", expect(200, "GET", "stock/tea", "", ""));

    an_order_changes_with_both_stocks_or_not_at_all(cluster);
    an_address_belongs_to_one_customer(cluster);
  }

  private void an_order_changes_with_both_stocks_or_not_at_all(TestCluster cluster)
      throws Exception {
    expect(200, "POST", "stock/milk", "delivery-1", "{\"quantity\":5}");
    expect(200, "PUT", "orders/3", "", "{\"sku\":\"tea\",\"quantity\":2}");
    cluster.awaitDeliveries();

    expect(409, "PUT", "orders/3/item", "", "{\"sku\":\"milk\",\"quantity\":6}");
    expect(409, "PUT", "orders/3/item", "", "{\"sku\":\"unknown\",\"quantity\":1}");
    expect(409, "PUT", "orders/1/item", "", "{\"sku\":\"milk\",\"quantity\":1}");
    expect(404, "PUT", "orders/2/item", "", "{\"sku\":\"milk\",\"quantity\":1}");
    assertEquals("{\"available\":5}", expect(200, "GET", "stock/tea", "", ""));

    for (int attempt = 0; attempt < 2; attempt++) {
      expect(200, "PUT", "orders/3/item", "", "{\"sku\":\"milk\",\"quantity\":4}");
    }
    assertEquals("{\"available\":7}", expect(200, "GET", "stock/tea", "", ""));
    assertEquals("{\"available\":1}", expect(200, "GET", "stock/milk", "", ""));
  }

  private void an_address_belongs_to_one_customer(TestCluster cluster) throws Exception {
    Customer ada = cluster.node(0).supervisor().entities(Customer.class).get("ada");
    ada.changeEmail("shop@example.com");

    expect(409, "PUT", "customers/me", "", "{\"email\":\"Shop@example.com\"}");
    expect(400, "PUT", "customers/me", "", "{\"email\":\"shop\"}");
    expect(404, "GET", "customers/me", "", "");

    ada.changeEmail("ada@example.com");
    for (int attempt = 0; attempt < 2; attempt++) {
      expect(204, "PUT", "customers/me", "", "{\"email\":\"Shop@example.com\"}");
    }
    assertEquals("{\"email\":\"shop@example.com\"}", expect(200, "GET", "customers/me", "", ""));
  }

  private String expect(int status, String method, String path, String key, String json)
      throws Exception {
    HttpRequest request = HttpRequest.newBuilder(
            server.configuration().baseUri().resolve(path))
        .method(method, HttpRequest.BodyPublishers.ofString(json))
        .header("Content-Type", "application/json")
        .header("Idempotency-Key", key)
        .build();
    HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
    assertEquals(status, response.statusCode(), response.body());
    return response.body();
  }
}
