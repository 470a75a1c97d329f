package io.supervised.tck.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.faults.Folders;
import io.supervised.tck.server.kind.Servers;
import io.supervised.tck.shop.Checkout;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/** A child behaves like a plain bean behind JAX-RS. Two deployments in one WildFly are the two nodes. */
@Tag("servers")
class SecuredShopTest {

  private static final List<String> NODES = List.of("local", "remote");
  private static final String PASSWORD = "test-password";
  private static final String WEB_XML = """
      <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
        <login-config><auth-method>BASIC</auth-method><realm-name>ApplicationRealm</realm-name></login-config>
      </web-app>
      """;
  private static final String SETTINGS = """
      supervised.node.name=%s
      supervised.cluster.name=shop
      supervised.transport.port=%s
      supervised.call.deadline=PT1M
      supervised.context.enforce-roles=true
      """;

  private final HttpClient client = HttpClient.newHttpClient();
  private int port;

  static Stream<Server> wildFly() {
    return Servers.chosen().filter(server -> server.id().equals("wildfly"));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("wildFly")
  void users_roles_and_exceptions_cross_local_and_remote_calls(Server wildFly) throws Exception {
    try (PortArea ports = PortArea.draw()) {
      ServerProcess process = start(wildFly, ports);
      try {
        for (String node : NODES) {
          Starting.holds(() -> assertThat(get("ada", node + "/swept")).isEqualTo("200 true"));
          checkCalls(node);
        }
        checkMapper();
      } finally {
        process.end();
      }
    }
  }

  private void checkCalls(String node) throws InterruptedException {
    assertThat(get("ada", node + "/user")).isEqualTo("200 ada");
    assertThat(get("bob", node + "/user")).isEqualTo("200 bob");
    assertThat(get("", node + "/user")).isEqualTo("200 anonymous");
    assertThat(get("ada", node + "/refund")).isEqualTo("200 refunded by ada");
    assertThat(get("bob", node + "/refund")).isEqualTo(problem(403, "Forbidden"));
    assertThat(get("", node + "/refund")).isEqualTo(problem(403, "Forbidden"));
    assertThat(get("bob", node + "/blank")).startsWith("400 ").contains("name an item");
    assertThat(get("bob", node + "/reorder")).isEqualTo("410 discontinued");
    assertThat(get("bob", node + "/reserve")).isEqualTo("409 sold out");
    assertThat(get("bob", node + "/restarts")).isEqualTo("200 0");
  }

  private void checkMapper() throws InterruptedException {
    assertThat(get("bob", "absent/user")).isEqualTo(problem(404, "Not Found"));
    assertThat(get("bob", "local/overloaded")).isEqualTo(problem(429, "Too Many Requests"));
    assertThat(get("bob", "local/no-quorum")).isEqualTo(problem(503, "Service Unavailable"));
    assertThat(get("bob", "local/unknown")).isEqualTo(problem(504, "Gateway Timeout"));
    assertThat(get("bob", "local/mistake")).isEqualTo(problem(500, "Internal Server Error"));
  }

  private static String problem(int status, String title) {
    return "%s {\"status\":%s,\"title\":\"%s\"}".formatted(status, status, title);
  }

  /** Returns status and body. An empty user does not log in. */
  private String get(String user, String path) throws InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + port + "/local/" + path))
        .timeout(Duration.ofSeconds(90));
    if (!user.isEmpty()) {
      request.header(
          "Authorization",
          "Basic " + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(UTF_8)));
    }
    try {
      HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
      return response.statusCode() + " " + response.body();
    } catch (IOException unreachable) {
      return unreachable.toString();
    }
  }

  private ServerProcess start(Server wildFly, PortArea ports) throws Exception {
    Path folder = ServerFiles.work().resolve("nodes/wildfly-shop");
    Folders.clear(folder);
    port = Ports.firstFree(ports.servers(), 100);
    Archives archives = new Archives(folder.resolve("archives"), List.of(), false);
    Launch launch;
    try {
      launch = wildFly.prepare(new NodePlan(
          "shop",
          folder,
          port,
          Jdks.atLeast(wildFly.oldestJava()),
          archives,
          Optional.empty(),
          Map.of()));
    } catch (Server.MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
    Path deployments = launch.deployments().orElseThrow();
    Files.delete(deployments.resolve(ServerNode.APPLICATION + ".war"));
    for (String node : NODES) {
      writeWar(deployments.resolve(node + ".war"), SETTINGS.formatted(node, ports.transport()));
    }
    Files.write(
        folder.resolve("configuration/application-users.properties"),
        List.of(account("ada"), account("bob")));
    Files.write(
        folder.resolve("configuration/application-roles.properties"),
        List.of("ada=manager", "bob=clerk"));
    return ServerProcess.start(launch, folder.resolve("server.log"));
  }

  private static String account(String user) throws NoSuchAlgorithmException {
    byte[] digest = MessageDigest.getInstance("MD5")
        .digest((user + ":ApplicationRealm:" + PASSWORD).getBytes(UTF_8));
    return user + "=" + HexFormat.of().formatHex(digest);
  }

  private static void writeWar(Path file, String settings) throws IOException {
    try (JarFileWriter war = new JarFileWriter(file)) {
      war.add("WEB-INF/web.xml", WEB_XML.getBytes(UTF_8));
      war.add("WEB-INF/classes/META-INF/microprofile-config.properties", settings.getBytes(UTF_8));
      ClassFiles.besides(Checkout.class).addTo(war, "WEB-INF/classes/", name -> true);
      for (Path library : Archives.libraries()) {
        war.add("WEB-INF/lib/" + library.getFileName(), Files.readAllBytes(library));
      }
    }
  }
}
