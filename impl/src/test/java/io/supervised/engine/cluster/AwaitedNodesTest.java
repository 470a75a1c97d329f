package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.StartupException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.TestTimeouts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
class AwaitedNodesTest {

  private final List<NodePorts> places = FreeEndpoints.draw(3);
  private final LogCapture log = new LogCapture();

  @AfterEach
  void close() {
    log.close();
  }

  @Test
  void the_first_of_three_listed_nodes_logs_the_nodes_that_it_waits_for() {
    try (ClusterSupervisor first = node(0);
        ClusterSupervisor second = node(1)) {
      Thread starting = new Thread(first::start, "first"); // its log is captured
      starting.start();
      await().atMost(SOON).until(() -> !log.with("SUPV00290").isEmpty());
      assertThat(log.with("SUPV00290"))
          .singleElement()
          .asString()
          .contains("Node 'first'", "'awaiting-test'", places.subList(1, 3).toString());
      second.start();
      await().atMost(SOON).until(() -> !starting.isAlive());
      assertThat(first.nodes()).hasSize(2);
    }
  }

  @Test
  void a_waiting_node_logs_its_progress_and_is_live_but_not_ready() throws Exception {
    int port = TestPorts.draw();
    AdminOptions admin = new AdminOptions(port, "127.0.0.1", Optional.empty(), false);
    try (ClusterSupervisor first = node(0, admin);
        ClusterSupervisor second = node(1)) {
      Thread starting = new Thread(first::start, "first");
      starting.start();
      await().atMost(TestTimeouts.START).until(() -> !log.with("SUPV04810").isEmpty());

      assertThat(get(port, "health/live").statusCode()).isEqualTo(200);
      assertThat(get(port, "health/ready").statusCode()).isEqualTo(503);
      assertThat(get(port, "health/started").statusCode()).isEqualTo(503);
      HttpResponse<String> status = get(port, "api/status");
      assertThat(status.statusCode()).isEqualTo(503);
      assertThat(status.body()).contains("SUPV01119");

      second.start();
      await().atMost(SOON).until(() -> !starting.isAlive());
      assertThat(get(port, "health/started").statusCode()).isEqualTo(200);
      assertThat(get(port, "api/status").statusCode()).isEqualTo(200);
      assertThat(get(port, "api/unknown").statusCode()).isEqualTo(404);
    }
  }

  @Test
  void a_failed_start_closes_the_admin_port() throws Exception {
    int port = TestPorts.draw();
    int taken = places.get(0).lifeAddress().port();
    try (ServerSocket other =
            new ServerSocket(taken, 1, InetAddress.getByName(places.get(0).host()));
        ClusterSupervisor first =
            node(0, new AdminOptions(port, "127.0.0.1", Optional.empty(), false))) {
      assertThatThrownBy(first::start)
          .isInstanceOf(StartupException.class)
          .hasMessageContaining(":" + other.getLocalPort());

      assertThat(first.adminUrl()).isEmpty();
      assertThatThrownBy(() -> get(port, "health/live")).isInstanceOf(ConnectException.class);
    }
  }

  private static HttpResponse<String> get(int port, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + port + "/" + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
  }

  private ClusterSupervisor node(int number) {
    return node(number, AdminOptions.defaults());
  }

  private ClusterSupervisor node(int number, AdminOptions admin) {
    HostsDiscovery discovery = new HostsDiscovery(places.get(number), places);
    return new ClusterSupervisor(
        Configuration.defaults()
            .in(new ClusterOptions("awaiting-test", discovery, 64, false, TestTimeouts.START))
            .with(admin)
            .named(number == 0 ? "first" : "second"),
        List.of(),
        Subscriptions.NONE,
        SupervisorListener.NONE,
        AwaitedNodesTest.class.getClassLoader());
  }
}
