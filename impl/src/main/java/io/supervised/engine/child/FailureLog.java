package io.supervised.engine.child;

import io.supervised.engine.child.log.ChildLog;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Keeps children that fail repeatedly from flooding the log: the same failure of a child is logged once a minute. Thread-safe. */
public final class FailureLog {

  private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final LongSupplier nanos;
  private final Map<String, Failure> last = new ConcurrentHashMap<>();

  private record Failure(String kind, long loggedAt, int suppressed) {}

  public FailureLog(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Logs a failure in a printable form, unless the same one was logged recently. */
  public void report(String child, Throwable thrown, Consumer<Throwable> log) {
    long now = nanos.getAsLong();
    Throwable printable = Thrown.printable(thrown);
    String kind = kind(printable);
    Failure before = last.getOrDefault(child, new Failure("", now, 0));
    int suppressed = before.kind().equals(kind) ? before.suppressed() : 0;
    if (before.kind().equals(kind) && now - before.loggedAt() < INTERVAL_NANOS) {
      last.put(child, new Failure(kind, before.loggedAt(), suppressed + 1));
      return;
    }
    last.values().removeIf(each -> now - each.loggedAt() >= INTERVAL_NANOS);
    last.put(child, new Failure(kind, now, 0));
    log.accept(printable);
    if (suppressed > 0) {
      ChildLog.LOG.repeated(child, suppressed);
    }
  }

  /** Omits the message, which may contain data from a caller. */
  private static String kind(Throwable thrown) {
    StackTraceElement[] stack = thrown.getStackTrace();
    return thrown.getClass().getName() + (stack.length == 0 ? "" : stack[0]);
  }
}
