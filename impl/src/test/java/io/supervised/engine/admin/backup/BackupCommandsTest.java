package io.supervised.engine.admin.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.supervised.engine.admin.cli.ExitCodes;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the commands treat the operator's files, against a stand-in for the node. */
class BackupCommandsTest {

  @TempDir
  private Path directory;

  private HttpServer node;
  private Path file;
  private byte[] earlier;

  @BeforeEach
  void start() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    serve("/api/token", "{}".getBytes(UTF_8));
    serve("/api/backup/unused", "{\"unused\":false}".getBytes(UTF_8));
    node.start();
    earlier = backup();
    file = Files.write(directory.resolve("shop.backup"), earlier);
  }

  @AfterEach
  void stop() {
    node.stop(0);
  }

  @Test
  void a_backup_with_warnings_replaces_no_file() throws IOException {
    byte[] doubtful = backup(BackupLog.LOG.incompleteRestore());
    serve("/api/backup", doubtful);

    String output = run(ExitCodes.FAILED, "backup", file, "--overwrite")
        + run(ExitCodes.FAILED, "backup", file, "--overwrite");

    assertThat(file).hasBinaryContent(earlier);
    assertThat(otherFiles()).hasSize(2).allSatisfy(other -> {
      assertThat(other).hasBinaryContent(doubtful);
      assertThat(output).contains("SUPV01460", "SUPV01480", other.toString());
    });
    run(ExitCodes.FAILED, "backup", directory.resolve("new"), "--overwrite");
    assertThat(directory.resolve("new")).hasBinaryContent(doubtful);
  }

  @Test
  void a_failed_backup_leaves_the_file_and_nothing_else() throws IOException {
    serve("/api/backup", Arrays.copyOf(backup(), earlier.length - 1));

    assertThat(run(ExitCodes.FAILED, "backup", file, "--overwrite")).contains("SUPV01453");

    assertThat(file).hasBinaryContent(earlier);
    assertThat(otherFiles()).isEmpty();
  }

  @Test
  void a_backup_succeeds_if_its_notes_are_unavailable() throws IOException {
    byte[] later = backup();
    serve("/api/backup", later);

    run(ExitCodes.OK, "backup", file, "--overwrite");

    assertThat(file).hasBinaryContent(later);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_lost_connection_advises_to_repeat_the_restore(boolean duringAnswer) {
    node.createContext("/api/restore", exchange -> {
      exchange.getRequestBody().readAllBytes();
      if (duringAnswer) {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().flush();
      }
      throw new IOException("the node dies");
    });

    assertThat(run(ExitCodes.UNREACHABLE, "restore", file))
        .contains("SUPV01481")
        .doesNotContain("supervised.admin.port");
  }

  @Test
  void a_backup_that_lacks_pages_replaces_no_file() throws IOException {
    Path incomplete = Path.of("src/test/resources/backup/missing-pages.backup");
    serve("/api/backup", Files.readAllBytes(incomplete));

    assertThat(run(ExitCodes.FAILED, "backup", file, "--overwrite"))
        .contains("SUPV04311", "account/keys");
    assertThat(file).hasBinaryContent(earlier);
  }

  @Test
  void a_compressed_backup_is_recognized() {
    Path packed = Path.of("src/test/resources/released/06f1e28b/bank.backup.gz");
    assertThat(run(ExitCodes.FAILED, "restore", packed)).contains("SUPV01482");
  }

  @ParameterizedTest
  @ValueSource(strings = {"verify", "restore"})
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void a_backup_is_read_from_a_pipe(String command) throws Exception {
    byte[] large = backup("x".repeat(60_000), "y".repeat(60_000));
    Files.write(file, large);
    AtomicReference<byte[]> uploaded = new AtomicReference<>();
    node.createContext("/api/restore", exchange -> {
      if (exchange.getRequestMethod().equals("POST")) {
        uploaded.set(exchange.getRequestBody().readAllBytes());
      }
      answer(exchange, "skipped 0".getBytes(UTF_8));
    });
    Path pipe = directory.resolve("pipe");
    Launcher.program("mkfifo", pipe).runChecked();
    LaunchedProcess writer = Launcher.program("cp", file, pipe).start();
    try {
      run(ExitCodes.OK, command, pipe);
    } finally {
      writer.close();
    }
    assertThat(uploaded.get()).isEqualTo(command.equals("restore") ? large : null);
  }

  private static byte[] backup(String... warnings) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new BackupWriter(out, new BackupHeader(UUID.randomUUID(), "shop", Instant.EPOCH, 64))
        .finish(new BackupTrailer(0, List.of(), List.of(warnings), true));
    return out.toByteArray();
  }

  private void serve(String path, byte[] body) {
    node.createContext(path, exchange -> answer(exchange, body));
    node.createContext(path + "/", exchange -> exchange.sendResponseHeaders(404, -1));
  }

  private static void answer(HttpExchange exchange, byte[] body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private List<Path> otherFiles() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(other -> !other.equals(file)).toList();
    }
  }

  private String run(int exitCode, Object... words) {
    return BackupCluster.commandAt(
        "http://127.0.0.1:" + node.getAddress().getPort(), exitCode, words);
  }
}
