package io.supervised.engine.testing;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Captures the log of the creating thread and of its descendants. That includes the nodes that a test starts afterwards, but not
 * those of other tests.
 */
public final class LogCapture extends Handler {

  private static final InheritableThreadLocal<LogCapture> CURRENT = new InheritableThreadLocal<>();

  private final Logger logger;

  private final List<String> lines = new CopyOnWriteArrayList<>();

  /** Captures the loggers below {@code io.supervised}. */
  public LogCapture() {
    this("io.supervised");
  }

  /** Captures the named logger and its descendants. */
  public LogCapture(String name) {
    logger = Logger.getLogger(name);
    CURRENT.set(this);
    logger.addHandler(this);
  }

  /** The messages with one of these ids, each prefixed with its level. */
  public List<String> with(String... ids) {
    return lines.stream()
        .filter(line -> Stream.of(ids).anyMatch(line::contains))
        .toList();
  }

  @Override
  public void publish(LogRecord entry) {
    if (CURRENT.get() == this) {
      lines.add(entry.getLevel() + " " + entry.getMessage());
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    logger.removeHandler(this);
    CURRENT.remove();
  }
}
