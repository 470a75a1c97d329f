package io.supervised.engine.admin.cli;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Shows the progress of a node's operation on standard error: as a bar on a terminal, and otherwise as one line a second. Thread-safe. */
final class Progress implements AutoCloseable {

  static final Duration INTERVAL = Duration.ofSeconds(1);

  private static final int WIDTH = 40;

  private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
  private final RootCommand root;
  private final String verb;
  private boolean shown;

  /** {@code answers} asks the node, whose answer has the percentage as its only number. A failure only ends the progress. */
  Progress(RootCommand root, String verb, Supplier<String> answers) {
    this.root = root;
    this.verb = verb;
    long millis = INTERVAL.toMillis();
    var _ = poller.scheduleWithFixedDelay(
        () -> show(answers.get().replaceAll("\\D", "")), millis, millis, TimeUnit.MILLISECONDS);
  }

  private synchronized void show(String percent) {
    if (percent.isEmpty() || poller.isShutdown()) {
      return;
    }
    shown = true;
    if (root.terminal) {
      int filled = Math.min(WIDTH, WIDTH * Integer.parseInt(percent) / 100);
      root.err.printf(
          "\r[%s%s] %3s%% %s", "#".repeat(filled), " ".repeat(WIDTH - filled), percent, verb);
      root.err.flush();
    } else {
      root.err.println(percent + "% " + verb);
    }
  }

  synchronized void complete() {
    if (shown) {
      show("100");
    }
    close();
  }

  @Override
  public synchronized void close() {
    if (shown && root.terminal && !poller.isShutdown()) {
      root.err.println();
    }
    poller.shutdownNow();
  }
}
