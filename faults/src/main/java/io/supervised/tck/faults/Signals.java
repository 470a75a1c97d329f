package io.supervised.tck.faults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Sends signals to processes. One that is gone is no mistake. */
public final class Signals {

  public static final String KILL = "-KILL";
  public static final String STOP = "-STOP";
  public static final String CONTINUE = "-CONT";

  /** Makes a JVM write down its threads. */
  static final String QUIT = "-QUIT";

  private static final String STUTTER = """
      n=$1
      while [ "$n" -gt 0 ] && kill -STOP "$0"; do
        sleep 0.05; kill -CONT "$0"; sleep 0.05
        n=$((n - 1))
      done
      """;

  private Signals() {}

  /** Sends to all in one go, and returns when it is done. */
  public static void send(String signal, long... pids) {
    List<String> command = new ArrayList<>(List.of("kill", signal));
    for (long pid : pids) {
      command.add(Long.toString(pid));
    }
    try {
      new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .waitFor();
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops a process for 50 ms ten times a second, for about that long. It runs in the end, also if this process dies before. */
  static Process stutter(long pid, Duration length) {
    try {
      return new ProcessBuilder(
              "sh", "-c", STUTTER, Long.toString(pid), Long.toString(length.toMillis() / 100))
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }
}
