package io.supervised.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.launcher.TimeFactor;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BurdensTest {

  private static final Duration LIMIT = TimeFactor.seconds(60);

  @TempDir
  Path folder;

  private Burdens burdens;

  private Burdens burdens() {
    burdens = new Burdens(folder);
    return burdens;
  }

  @AfterEach
  void end() {
    burdens.end();
  }

  @Test
  void end_by_themselves() {
    burdens().takeCore(Duration.ofSeconds(3));
    assertThat(burdens.isAny()).isTrue();
    Awaitility.await().atMost(LIMIT).until(() -> !burdens.isAny());
  }

  @Test
  void end_when_they_must_and_leave_no_file() {
    burdens().fillDisk(LIMIT);
    Awaitility.await()
        .atMost(LIMIT)
        .until(() -> folder.resolve("filler").toFile().exists());
    burdens.end();
    assertThat(burdens.isAny()).isFalse();
    assertThat(folder).isEmptyDirectory();
  }
}
