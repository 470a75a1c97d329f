package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.lock.FencedLocks;
import io.supervised.tck.Eventually;
import io.supervised.tck.Proves;
import io.supervised.tck.server.Server.MissingException;
import io.supervised.tck.uses.UsesServlet;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/** The beans of the common uses in an application on two nodes, of which one is killed when it has them all. */
@ParameterizedClass(name = "{0}", allowZeroInvocations = true)
@MethodSource("io.supervised.tck.server.kind.Servers#twoWithServlets")
@Tag("servers")
@SuppressWarnings("NullAway.Init") // JUnit and what runs before each test set them
class UsesTest {

  private static final List<String> CHILDREN =
      List.of("order-7", "session-ada", "price-tea", "fencedLock-stock", "endpoint");

  @Parameter
  Server server;

  private ServerCluster cluster;
  private ServerNode a;
  private ServerNode b;

  @BeforeEach
  void start() throws IOException {
    try {
      server.obtain();
    } catch (MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
    List<Path> libraries = new ArrayList<>(Archives.libraries());
    libraries.add(uses());
    cluster = new ServerCluster(server, "-uses", libraries);
    a = cluster.begin("a");
    b = cluster.begin("b");
    Starting.up(a, b);
    Eventually.settled(a, b);
  }

  private static Path uses() throws IOException {
    Path jar = ServerFiles.work().resolve("uses.jar");
    try (JarFileWriter out = new JarFileWriter(jar)) {
      ClassFiles.besides(FencedLocks.class).addTo(out, "", file -> true);
      ClassFiles.besides(UsesServlet.class).addTo(out, "", file -> true);
    }
    return jar;
  }

  @AfterEach
  void end() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Proves(
      "servers: orders, sessions, a cache, locks, jobs and an endpoint continue when the server that"
          + " has them is killed")
  void each_use_goes_on_when_its_server_is_killed() throws Exception {
    assertThat(use(a, "order/pay")).isEqualTo("done");
    assertThat(use(b, "session/fill")).isEqualTo("done");
    Instant loaded = Instant.parse(use(a, "price/loaded"));
    assertThat(Instant.parse(use(b, "price/loaded"))).isEqualTo(loaded);
    long fence = Long.parseLong(use(b, "lock/acquire"));
    assertThat(fence).isPositive();
    assertThat(use(a, "lock/acquire")).isEqualTo("0");
    for (String child : CHILDREN) {
      assertThat(a.answer("move " + child + " b")).isEqualTo("b");
    }
    assertThat(statusOfEndpoint()).isEqualTo(204);
    assertThat(use(a, "jobs/submit")).isEqualTo("done");

    b.kill();
    Eventually.settled(a);

    assertThat(use(a, "order/send")).isEqualTo("done");
    assertThat(use(a, "order/send")).isEqualTo("The order is SENT, not PAID");
    assertThat(use(a, "session/cart")).isEqualTo("tea");
    assertThat(Instant.parse(use(a, "price/loaded"))).isAfter(loaded);
    assertThat(Long.parseLong(use(a, "lock/acquire"))).isGreaterThan(fence);
    assertThat(statusOfEndpoint()).isEqualTo(204);
    Eventually.holds(
        () -> assertThat(use(a, "jobs/done")).isEqualTo(Integer.toString(UsesServlet.JOBS)));
  }

  private static String use(ServerNode node, String path) {
    return node.questions().get("tck/uses/" + path);
  }

  private int statusOfEndpoint() throws IOException, InterruptedException {
    URI address = URI.create(use(a, "endpoint/address"));
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(address).build(), BodyHandlers.discarding())
        .statusCode();
  }
}
