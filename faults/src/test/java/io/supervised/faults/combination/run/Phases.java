package io.supervised.faults.combination.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The wall-clock and processor time of the phases of a run, which may contain each other. Not thread-safe. */
final class Phases {

  private record Times(Duration wall, Duration processor) {

    static Times now() {
      return new Times(
          Duration.ofNanos(System.nanoTime()),
          ProcessHandle.current().info().totalCpuDuration().orElseThrow());
    }

    String elapsed() {
      Times end = now();
      return end.wall.minus(wall).toSeconds() + "/"
          + end.processor.minus(processor).toSeconds();
    }
  }

  private final Times begin = Times.now();
  private final List<String> ended = new ArrayList<>();

  void measure(String name, Runnable phase) {
    Times before = Times.now();
    try {
      phase.run();
    } finally {
      ended.add(name + " " + before.elapsed());
    }
  }

  @Override
  public String toString() {
    return begin.elapsed() + " s (wall-clock/processor) for " + ended;
  }
}
