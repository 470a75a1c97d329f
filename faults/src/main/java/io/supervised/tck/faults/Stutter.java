package io.supervised.tck.faults;

import io.supervised.launcher.LaunchedProcess;
import io.supervised.launcher.Launcher;
import java.time.Duration;

/** Stops a process for 50 ms ten times a second. */
final class Stutter {

  private static final String SCRIPT = """
      n=$1
      while [ "$n" -gt 0 ] && kill -STOP "$0"; do
        sleep 0.05; kill -CONT "$0"; sleep 0.05
        n=$((n - 1))
      done
      """;

  private Stutter() {}

  /** Stutters for about that long. The victim runs in the end, also if this process dies before. */
  static LaunchedProcess start(long pid, Duration length) {
    return Launcher.program("sh", "-c", SCRIPT, pid, length.toMillis() / 100)
        .discardOutput()
        .start();
  }
}
