package io.supervised.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import io.supervised.launcher.TimeFactor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StutterTest {

  private static final Duration LIMIT = TimeFactor.seconds(60);

  private LaunchedProcess process;

  @BeforeEach
  void start() {
    process = Launcher.program("sleep", "300").start();
  }

  @AfterEach
  void end() {
    process.kill();
  }

  private boolean isStopped() throws IOException {
    String status = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
    return status.substring(status.lastIndexOf(')')).startsWith(") T");
  }

  @Test
  void a_stuttering_process_stops_and_goes_on_until_the_time_is_over() {
    LaunchedProcess stutter = NodeProcess.stutter(process.pid(), Duration.ofSeconds(2));
    for (int time = 0; time < 3; time++) {
      Awaitility.await().pollInterval(Duration.ofMillis(5)).atMost(LIMIT).until(this::isStopped);
      Awaitility.await().pollInterval(Duration.ofMillis(5)).atMost(LIMIT).until(() -> !isStopped());
    }
    Awaitility.await().atMost(LIMIT).until(() -> !stutter.isAlive());
    Awaitility.await().atMost(LIMIT).until(() -> !isStopped());
  }

  @Test
  void nobody_stutters_on_when_the_process_is_dead() {
    LaunchedProcess stutter = NodeProcess.stutter(process.pid(), LIMIT.multipliedBy(10));
    process.kill();
    Awaitility.await().atMost(LIMIT).until(() -> !stutter.isAlive());
    assertThat(process.isAlive()).isFalse();
  }
}
