package io.supervised.tck.server;

import static io.supervised.engine.testing.TestTimeouts.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.launcher.LaunchedProcess;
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

/**
 * Runs {@code src/quarkus-reload} in Quarkus' dev mode. It uses all libraries, and a dependency has a supervised bean too. The logs remain
 * in its folder.
 */
@Tag("servers")
@EnabledIfSystemProperty(named = "supervised.tck.servers", matches = "all|.*quarkus.*")
class QuarkusReloadTest {

  private final Path folder = ServerFiles.work().resolve("quarkus-reload");
  private final Path sources = folder.resolve("project");
  private final PortArea ports = PortArea.draw();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<LaunchedProcess> started = new ArrayList<>();

  @AfterEach
  void stop() {
    started.forEach(LaunchedProcess::killWithDescendants);
    ports.close();
  }

  @Test
  void the_state_survives_three_reloads_and_a_kill() throws Exception {
    QuarkusProject project = project();
    LaunchedProcess first = start(project);
    assertThat(post("visits")).isEqualTo("edition-0 1 edition-0 edition-0");

    for (int edition = 1; edition <= 3; edition++) {
      reload(edition);
      assertThat(post("visits"))
          .isEqualTo("edition-%d %d edition-0 edition-0", edition, edition + 1);
    }

    List<ProcessHandle> application = first.handle().descendants().toList();
    first.killWithDescendants();
    await().atMost(START).until(() -> application.stream().noneMatch(ProcessHandle::isAlive));
    start(project);
    assertThat(post("visits")).isEqualTo("edition-3 5 edition-0 edition-0");
  }

  private QuarkusProject project() throws IOException {
    Path dependency =
        new Archives(folder.resolve("archives"), Archives.libraries(), true, true).libraryJar();
    Path locks = ClassFiles.sourceOf(FencedLocks.class);
    return QuarkusProject.withSources(
        Path.of("src/quarkus-reload"), sources, QuarkusProject.VERSION, dependency, locks);
  }

  private LaunchedProcess start(QuarkusProject project) {
    Path log = folder.resolve("dev-" + started.size() + ".log");
    LaunchedProcess maven;
    try {
      maven = project.devMode(ports.servers(), ports.transport()).log(log).start();
    } catch (Server.MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
    started.add(maven);
    await(log.toString())
        .atMost(START.multipliedBy(5)) // Maven may have to download the extensions of dev mode
        .failFast(() -> !maven.isAlive() || Files.readString(log).contains("Failed to start"))
        .until(() -> Files.readString(log).contains("Listening on"));
    return maven;
  }

  /** Quarkus looks for changes when a request arrives, but at most every two seconds. */
  private void reload(int edition) throws IOException {
    Path source = sources.resolve("src/main/java/com/example/reload/Visitor.java");
    Files.writeString(
        source, Files.readString(source).replace("edition-" + (edition - 1), "edition-" + edition));
    Path log = folder.resolve("dev-0.log");
    await(log.toString())
        .atMost(START)
        .failFast(() -> Files.readString(log).contains("Failed to start"))
        .until(() -> {
          post("absent");
          return Files.readAllLines(log).stream()
                  .filter(line -> line.contains("Live reload total time"))
                  .count()
              >= edition;
        });
  }

  private String post(String path) throws IOException, InterruptedException {
    URI address = URI.create("http://127.0.0.1:" + ports.servers() + "/" + path);
    HttpRequest request =
        HttpRequest.newBuilder(address).POST(BodyPublishers.noBody()).build();
    return http.send(request, BodyHandlers.ofString()).body();
  }
}
