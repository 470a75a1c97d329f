package io.supervised.tck.server;

import static io.supervised.engine.testing.TestTimeouts.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import io.supervised.lock.FencedLocks;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.opentest4j.TestAbortedException;

/** Packages {@code src/quarkus-reload} with the newest Quarkus, and takes it through a failover. The logs remain in its folder. */
@Tag("servers")
@EnabledIfSystemProperty(named = "supervised.tck.servers", matches = "all|.*quarkus.*")
class NewestQuarkusTest {

  private final Path folder = ServerFiles.work().resolve("quarkus-newest");
  private final PortArea ports = PortArea.draw();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<LaunchedProcess> started = new ArrayList<>();

  @AfterEach
  void stop() {
    started.forEach(LaunchedProcess::kill);
    ports.close();
  }

  @Test
  void entities_locks_jobs_and_workflows_survive_the_kill_of_a_node() throws Exception {
    build();
    LaunchedProcess first = start(0);
    assertThat(visit(0)).isEqualTo("edition-0 1 edition-0 edition-0");
    LaunchedProcess second = start(1);
    assertThat(visit(1)).isEqualTo("edition-0 2 edition-0 edition-0");

    first.kill();
    // A call that is sent before the survivor knows of the death has an unknown outcome.
    awaitInLog(1, second, "SUPV01160");

    assertThat(visit(1)).isEqualTo("edition-0 3 edition-0 edition-0");
  }

  private void build() throws IOException {
    Path locks = ClassFiles.sourceOf(FencedLocks.class);
    try {
      QuarkusProject.withSources(
              Path.of("src/quarkus-reload"), folder, QuarkusProject.NEWEST_VERSION, locks)
          .build();
    } catch (Server.MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
  }

  private LaunchedProcess start(int node) {
    LaunchedProcess process = Launcher.program(
            Launcher.JAVA,
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dquarkus.http.host=127.0.0.1",
            "-Dquarkus.http.port=" + (ports.servers() + node),
            "-Dsupervised.transport.port=" + ports.transport(),
            "-jar",
            "target/quarkus-app/quarkus-run.jar")
        .in(folder)
        .log(log(node))
        .start();
    started.add(process);
    awaitInLog(node, process, "Listening on");
    return process;
  }

  private void awaitInLog(int node, LaunchedProcess process, String text) {
    await(log(node).toString())
        .atMost(START)
        .failFast(() -> !process.isAlive())
        .until(() -> Files.readString(log(node)).contains(text));
  }

  private Path log(int node) {
    return folder.resolve("node-" + node + ".log");
  }

  private String visit(int node) throws IOException, InterruptedException {
    URI address = URI.create("http://127.0.0.1:" + (ports.servers() + node) + "/visits");
    HttpRequest request =
        HttpRequest.newBuilder(address).POST(BodyPublishers.noBody()).build();
    return http.send(request, BodyHandlers.ofString()).body();
  }
}
