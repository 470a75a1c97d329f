package io.supervised.engine.node;

import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.schedule.TaskTimer;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Logs every few seconds what a starting node is doing, until it is closed. A quick start logs nothing. Thread-safe. */
final class StartProgress implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final long startNanos = System.nanoTime();
  private final TaskTimer timer = new TaskTimer("supervised-start");
  private volatile Supplier<String> step =
      () -> "checking its databases and connecting to the other nodes";

  StartProgress(String cluster) {
    timer.withFixedDelay(INTERVAL, () -> {
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
      EngineLog.LOG.starting(cluster, Duration.ofSeconds(seconds), step.get());
    });
  }

  /** Begins a step, whose description continues "It is". */
  void begin(String description) {
    step = () -> description;
  }

  /** Begins a step whose description has a {@code %d} for a count. The supplier must be thread-safe and must not block. */
  void begin(String description, LongSupplier count) {
    step = () -> String.format(Locale.ROOT, description, count.getAsLong());
  }

  @Override
  public void close() {
    timer.close();
  }
}
