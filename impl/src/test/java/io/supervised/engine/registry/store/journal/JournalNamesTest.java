package io.supervised.engine.registry.store.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalNamesTest {
  @Test
  void only_a_journal_that_is_known_to_be_idle_is_abandoned(@TempDir Path folder)
      throws IOException {
    JournalNames names = new JournalNames(folder, "a", "shop", Clock.systemUTC());
    Path idle = Files.createFile(folder.resolve("b-1-1.journal"));
    Files.setLastModifiedTime(idle, FileTime.fromMillis(0));
    Path withUnreadableTime = idle.resolve("c-1-1.journal");

    assertThat(names.isAbandoned(idle)).isTrue();
    assertThat(names.isAbandoned(withUnreadableTime)).isFalse();
  }
}
