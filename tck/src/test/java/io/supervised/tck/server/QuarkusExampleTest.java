package io.supervised.tck.server;

import static io.supervised.engine.testing.TestTimeouts.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.engine.admin.Chromium;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/** Builds and tests {@code examples/quarkus}, and watches its page while nodes are killed. Logs and screenshots remain in its folder. */
@Tag("servers")
@EnabledIfSystemProperty(named = "supervised.tck.servers", matches = "all|.*quarkus.*")
class QuarkusExampleTest {

  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  private final PortArea ports = PortArea.draw();
  private final int first = ports.servers();
  private final int second = first + 1;
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<LaunchedProcess> started = new ArrayList<>();

  private Path folder;

  static List<String> versions() {
    return List.of(QuarkusProject.VERSION, QuarkusProject.EXAMPLE_VERSION);
  }

  @AfterEach
  void stop() {
    started.forEach(LaunchedProcess::kill);
    ports.close();
  }

  @ParameterizedTest
  @MethodSource("versions")
  void the_page_follows_all_orders_while_either_node_is_killed(String version) throws Exception {
    assumeTrue(Chromium.executable().isPresent(), "needs chromium on the PATH, or -Dchromium=FILE");
    build(version);
    LaunchedProcess serving = start(first);
    LaunchedProcess other = start(second);
    try (Chromium page = new Chromium(folder.resolve("browser"))) {
      page.open("http://127.0.0.1:" + first);
      page.awaitText("#connection", "Live");
      page.type("[name=customer]", MARKUP);
      page.click("button");
      page.awaitText("article", MARKUP, "Paid");
      assertThat(page.evaluate("document.images.length")).isEqualTo("0");

      UUID declined = UUID.randomUUID();
      assertThat(put(declined, "Grace", "TEAPOT", 2)).isEqualTo(200);
      page.awaitText("article", "Grace", "Declined", "Stock released", "Cancelled");
      assertThat(put(declined, "Grace", "TEAPOT", 2)).isEqualTo(200);
      assertThat(put(declined, "Grace", "TEA", 2)).isEqualTo(409);
      assertThat(put(UUID.randomUUID(), "Grace", "TEA", -1)).isEqualTo(400);

      serving.kill();
      page.awaitText("#connection", "Reconnecting");
      page.screenshot(folder.resolve("1-disconnected.png"));
      place("Alan", "COFFEE", 21);
      start(first);
      page.awaitText("article", "Alan", "Out of stock");
      page.awaitText("#connection", "Live");

      List.of("Barbara", "Edsger", "Frances", "Tony").forEach(name -> place(name, "TEAPOT", 1));
      page.awaitText("article", "Tony", "Paid");
      page.screenshot(folder.resolve("2-packing.png"));
      other.kill();
      await().atMost(START).until(() -> count(page, "article .good"), "5"::equals);

      // Exactly 16 teapots are left, unless a release was lost or a reservation repeated.
      place("Niklaus", "TEAPOT", 16);
      page.awaitText("article", "Niklaus", "Stock released");
      place("Donald", "TEAPOT", 17);
      page.awaitText("article", "Donald", "Out of stock");

      assertThat(count(page, "article")).isEqualTo("9");
      assertThat(page.errors()).isEmpty();
      page.screenshot(folder.resolve("3-after-failover.png"));
      page.resize(390, 900);
      page.screenshot(folder.resolve("4-phone.png"));
    }
  }

  private void build(String version) throws IOException {
    folder = ServerFiles.work().resolve("quarkus-example-" + version);
    try {
      Path reports = QuarkusProject.example(folder, version, QuarkusBeansTest.testKit())
          .testAndBuild(ports.transport());
      assertThat(reports).isDirectoryContaining("glob:**/TEST-*OrderTest.xml");
    } catch (Server.MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
  }

  private LaunchedProcess start(int port) {
    Path log = folder.resolve("node-" + started.size() + ".log");
    LaunchedProcess node = Launcher.program(
            Launcher.JAVA,
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dquarkus.http.port=" + port,
            "-Dsupervised.transport.port=" + ports.transport(),
            "-Dsupervised.call.deadline=1m",
            "-jar",
            "target/quarkus-app/quarkus-run.jar")
        .in(folder)
        .log(log)
        .start();
    started.add(node);
    await(log.toString())
        .atMost(START)
        .failFast(() -> !node.isAlive())
        .until(() -> Files.readString(log).contains("Listening on"));
    return node;
  }

  private static String count(Chromium page, String selector) {
    return page.evaluate("document.querySelectorAll('" + selector + "').length");
  }

  /** Repeats the request with the same id while the cluster fails over. */
  private void place(String customer, String product, int quantity) {
    UUID id = UUID.randomUUID();
    await()
        .atMost(START)
        .until(() -> put(id, customer, product, quantity), status -> status == 200);
  }

  /** Sends the request to the node that does not serve the page, as long as it is alive. */
  private int put(UUID id, String customer, String product, int quantity)
      throws IOException, InterruptedException {
    int port = started.get(1).isAlive() ? second : first;
    HttpRequest request = HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + port + "/orders/" + id))
        .header("Content-Type", "application/json")
        .PUT(BodyPublishers.ofString("{\"customer\":\"" + customer + "\",\"product\":\"" + product
            + "\",\"quantity\":" + quantity + "}"))
        .build();
    return http.send(request, BodyHandlers.discarding()).statusCode();
  }
}
