package io.supervised.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {

  private static final int PORT = TestPorts.draw();

  @TempDir
  Path folder;

  private final Properties properties = new Properties();

  @BeforeEach
  void name_a_folder() throws IOException {
    Files.writeString(folder.resolve("text"), "text");
    properties.setProperty("folder", folder.toString());
    properties.setProperty("quick-start.port", Integer.toString(PORT));
    properties.setProperty("quick-start.logs", folder.resolve("target").toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "fast", "0", "10001", "99999999999"})
  void a_pace_that_is_no_sensible_number_is_bad_input(String pace) {
    properties.setProperty("quick-start.pace", pace);

    assertThatThrownBy(() -> Settings.of(properties))
        .hasMessage(
            "SUPV00904: quick-start.pace is '%s'; nothing was started. Set it to an integer from 1 to 10000",
            pace);
  }

  @Test
  void a_block_of_ports_that_is_in_use_is_passed_over() throws Exception {
    assertThat(Settings.of(properties).port()).isEqualTo(PORT);

    try (ServerSocket taken = new ServerSocket(PORT + 1, 1, InetAddress.getLoopbackAddress())) {
      assertThat(taken.isBound()).isTrue();
      assertThat(Settings.of(properties).port()).isGreaterThanOrEqualTo(PORT + Settings.PORTS);
    }
  }

  @Test
  void logs_that_cannot_be_written_are_bad_input() {
    properties.setProperty("quick-start.logs", folder.resolve("text").toString());

    assertThatThrownBy(() -> Settings.of(properties)).hasMessageStartingWith("SUPV00913");
  }

  @Test
  void the_project_is_the_usual_folder() throws Exception {
    properties.remove("folder");

    assertThat(Settings.of(properties).texts().files())
        .anyMatch(file -> file.endsWith("api/pom.xml"));
  }
}
