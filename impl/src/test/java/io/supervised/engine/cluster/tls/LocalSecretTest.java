package io.supervised.engine.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("proves:local-secret")
class LocalSecretTest {

  private static final int NODES = 8;

  @TempDir
  private Path home;

  private String read(String... files) {
    return new LocalSecret(Stream.of(files).map(home::resolve).toList()).read();
  }

  @Test
  void nodes_that_start_together_agree_on_one_secret() throws Exception {
    CyclicBarrier together = new CyclicBarrier(NODES);
    Callable<String> start = () -> {
      together.await();
      return read("secret");
    };
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<String> secret : threads.invokeAll(Collections.nCopies(NODES, start))) {
        assertThat(home.resolve("secret")).hasContent(secret.get());
      }
    } finally {
      threads.shutdown();
    }
    try (Stream<Path> files = Files.list(home)) {
      assertThat(files).containsExactly(home.resolve("secret"));
    }
    assertThat(read("other")).hasSize(64).isNotEqualTo(read("secret"));
  }

  @Test
  void without_a_usable_directory_the_next_is_used_and_at_last_none() throws IOException {
    Files.createFile(home.resolve("file"));
    assertThat(read("missing/secret", "file/secret", "next"))
        .isEqualTo(Files.readString(home.resolve("next")));
    assertThat(read("missing/secret")).hasSize(64).isEqualTo(read("file/secret"));
    assertThat(home.resolve("missing")).doesNotExist();
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void the_file_is_private_and_is_refused_otherwise() throws IOException {
    read("secret");
    Path file = home.resolve("secret");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    assertThatThrownBy(() -> read("secret", "next"))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll("SUPV00384", file.toString());
  }

  @Test
  void an_emptied_file_is_refused() throws IOException {
    read("secret");
    Files.writeString(home.resolve("secret"), "");
    assertThatThrownBy(() -> read("secret")).hasMessageContaining("SUPV00385");
  }
}
