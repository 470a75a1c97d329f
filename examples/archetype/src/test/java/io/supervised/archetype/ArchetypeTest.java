package io.supervised.archetype;

import static java.net.http.HttpRequest.BodyPublishers.noBody;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.TimeFactor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates a project outside the checkout, and follows its README. The logs remain in {@code target}. */
@Tag("servers")
@Tag("deployments")
class ArchetypeTest {

  private static final Duration START = TimeFactor.minutes(5);

  /** Below the ephemeral ports, of which a connection could take one before the server binds it. */
  private static final int HTTP_PORTS = 8_100;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @TempDir
  private Path folder;

  @Test
  void the_generated_war_keeps_its_state_when_one_of_two_nodes_is_killed() throws Exception {
    try (IsolatedMaven maven = new IsolatedMaven(folder.resolve("repository"))) {
      Path project = generate(maven);
      maven.run(project, log("build"), "verify");
      assertThat(project.resolve("target/surefire-reports/TEST-com.acme.AccountTest.xml"))
          .exists();
      assertThat(libraries(project.resolve("target/bank.war")))
          .noneMatch(jar -> jar.matches("(jakarta|picocli|jackson|asm).*"))
          .filteredOn(jar -> jar.startsWith("smallrye"))
          .hasSize(2);

      Node first = start(maven, project, 1);
      Node second = start(maven, project, 2);
      awaitReady(first);
      awaitReady(second);
      assertThat(Files.readString(first.log()))
          .contains("SUPV00001")
          .doesNotContain("SUPV00119", "JGRP000026", "WELD-000411", "unvisited", "temporary file");
      assertThat(send(first, "POST", "/ada?amount=100")).isEqualTo("200 " + balance("ada", 100));
      assertThat(send(second, "POST", "/bob?amount=20")).isEqualTo("200 " + balance("bob", 20));
      assertThat(send(second, "POST", "/ada?amount=-30")).isEqualTo("200 " + balance("ada", 70));
      assertThat(send(first, "POST", "/ada?amount=-500")).startsWith("409");
      assertThat(send(first, "GET", "/cid")).startsWith("404");
      assertThat(send(first, "GET", "?cursor=nonsense")).startsWith("400");

      IsolatedMaven.kill(first.maven());

      assertThat(readAfterFailover(second, "/ada")).isEqualTo("200 " + balance("ada", 70));
      assertThat(readAfterFailover(second, "/bob")).isEqualTo("200 " + balance("bob", 20));
      assertThat(readAfterFailover(second, "?above=50"))
          .isEqualTo("200 {\"rows\":[" + balance("ada", 70) + "]}");
    }
  }

  private Path generate(IsolatedMaven maven) throws IOException, InterruptedException {
    maven.run(
        folder,
        log("generate"),
        "org.apache.maven.plugins:maven-archetype-plugin:3.4.1:generate",
        "-DarchetypeCatalog=local",
        "-DarchetypeGroupId=io.supervised",
        "-DarchetypeArtifactId=supervised-archetype",
        "-DarchetypeVersion=" + IsolatedMaven.VERSION,
        "-DgroupId=com.acme",
        "-DartifactId=bank");
    assertThat(log("generate")).content().doesNotContain("override file");
    return folder.resolve("bank");
  }

  private static List<String> libraries(Path war) throws IOException {
    try (ZipFile zip = new ZipFile(war.toFile())) {
      return zip.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.endsWith(".jar"))
          .map(name -> name.substring("WEB-INF/lib/".length()))
          .toList();
    }
  }

  private record Node(LaunchedProcess maven, int port, Path log) {}

  private static Node start(IsolatedMaven maven, Path project, int number) throws IOException {
    int port = IntStream.range(0, 100)
        .map(attempt -> HTTP_PORTS + 10 * attempt + number)
        .filter(ArchetypeTest::isFree)
        .findFirst()
        .orElseThrow();
    Path log = log("node-" + number);
    return new Node(
        maven.start(project, log, "exec:exec", "-Dnode=" + number, "-Dport=" + port), port, log);
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 0, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  private static void awaitReady(Node node) {
    await(node.log().toString())
        .atMost(START)
        .failFast(() -> !node.maven().isAlive())
        .until(() -> Files.readString(node.log()).contains("ready in"));
  }

  /** Repeats the request while it fails with 503 or 504, as a client would. */
  private String readAfterFailover(Node node, String path) {
    return await()
        .atMost(START)
        .until(() -> send(node, "GET", path), response -> !response.matches("50[34] .*"));
  }

  /** Returns the status and the body. */
  private String send(Node node, String method, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + node.port() + "/accounts" + path);
    HttpResponse<String> response = http.send(
        HttpRequest.newBuilder(uri).method(method, noBody()).timeout(START).build(),
        BodyHandlers.ofString());
    return response.statusCode() + " " + response.body();
  }

  private static String balance(String id, long balance) {
    return "{\"balance\":" + balance + ",\"id\":\"" + id + "\"}";
  }

  private static Path log(String name) {
    return Path.of("target", name + ".log").toAbsolutePath();
  }
}
