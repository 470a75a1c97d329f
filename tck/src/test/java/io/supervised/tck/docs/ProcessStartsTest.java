package io.supervised.tck.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ProcessStartsTest {

  private static final Pattern START =
      Pattern.compile("new\\s+[\\w.]*ProcessBuilder\\(|ProcessBuilder:{2}new|\\)\\s*\\.exec\\(");

  /** Users read and copy the quick start, so it depends on no test code. */
  @Test
  void only_the_launcher_and_the_quick_start_create_processes() throws IOException {
    List<Path> starters = new ArrayList<>();
    for (Path source : Sources.all()) {
      if (START.matcher(Files.readString(source)).find()) {
        starters.add(Documents.ROOT.relativize(source));
      }
    }

    assertThat(starters)
        .as("sources that start a process; use io.supervised.launcher.Launcher")
        .containsExactlyInAnyOrder(
            Path.of("faults/launcher/src/main/java/io/supervised/launcher/Launcher.java"),
            Path.of("examples/src/main/java/io/supervised/examples/quickstart/NodeCommand.java"));
  }
}
