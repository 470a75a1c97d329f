package hello.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {Endpoint.class, TicketNumbers.class},
    settings = "endpoint.port=0")
class EndpointTest {

  @Test
  void another_node_repeats_the_answer_and_continues(TestCluster cluster) throws Exception {
    TestNode host = cluster.nodeOf("ticketNumbers");
    int first = portOf(host);
    int second = portOf(cluster.another(host));
    assertEquals("1", post(second, "a").body());
    assertEquals("2", post(first, "b").body());

    host.kill();
    assertEquals(503, post(first, "c").statusCode()); // the test kit leaves the port open
    assertEquals("2", post(second, "b").body()); // as if the first answer had been lost
    assertEquals("3", post(second, "c").body());
  }

  @Test
  void a_request_without_a_valid_key_draws_no_number(TestCluster cluster) throws Exception {
    int port = portOf(cluster.node(0));
    assertEquals(400, post(port, null).statusCode());
    assertEquals(400, post(port, "x".repeat(65)).statusCode());
    assertEquals("1", post(port, "a").body());
  }

  private static int portOf(TestNode node) {
    return node.supervisor().child(Endpoint.class, "endpoint@" + node.name()).call(Endpoint::port);
  }

  static HttpResponse<String> post(int port, String key) throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + port + "/tickets"))
        .POST(BodyPublishers.noBody());
    if (key != null) {
      request.header("Idempotency-Key", key);
    }
    return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
  }
}
