package io.supervised.engine.testing;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.TestWatcher;
import org.opentest4j.TestAbortedException;

/**
 * Prints the recent log of a test class when one of its tests fails. The build writes all output of tests to files, and registers this extension
 * in every module.
 */
public final class FailureLog implements BeforeAllCallback, TestWatcher, AfterAllCallback {

  private static final int RECORDS = 200;
  private static final Namespace NAMESPACE = Namespace.create(FailureLog.class);

  /** Surefire redirects {@code System.err}, but passes this stream on to the console. */
  static final PrintStream CONSOLE =
      new PrintStream(new FileOutputStream(FileDescriptor.err), true);

  @Override
  public void beforeAll(ExtensionContext context) {
    recent(context);
  }

  @Override
  public void testFailed(ExtensionContext context, Throwable cause) {
    StringWriter trace = new StringWriter();
    cause.printStackTrace(new PrintWriter(trace));
    CONSOLE.printf(
        "---- FAILED: %s, %s. The recent log follows; all output is in target/surefire-reports.%n%s%s",
        context.getRequiredTestClass().getName(),
        context.getDisplayName(),
        recent(context).drain(),
        trace);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    context
        .getExecutionException()
        .filter(cause -> !(cause instanceof TestAbortedException))
        .ifPresent(cause -> testFailed(context, cause));
  }

  /** A nested class shares the records of the outermost one, whose store closes them. */
  private static RecentRecords recent(ExtensionContext context) {
    return context
        .getStore(NAMESPACE)
        .computeIfAbsent(RecentRecords.class, key -> new RecentRecords(), RecentRecords.class);
  }

  /** Keeps the last records, except those of threads that another running test class has started. */
  private static final class RecentRecords extends Handler implements AutoCloseable {

    private static final InheritableThreadLocal<RecentRecords> OWNER =
        new InheritableThreadLocal<>();

    private final Deque<String> records = new ArrayDeque<>();
    private volatile boolean closed;

    RecentRecords() {
      setFormatter(new SimpleFormatter());
      OWNER.set(this);
      Logger.getLogger("").addHandler(this);
    }

    @Override
    public void publish(LogRecord entry) {
      RecentRecords owner = OWNER.get();
      if (owner == this || owner == null || owner.closed) {
        add(getFormatter().format(entry)); // a record could retain a class loader
      }
    }

    private synchronized void add(String text) {
      if (records.size() == RECORDS) {
        records.removeFirst();
      }
      records.addLast(text);
    }

    synchronized String drain() {
      String text = String.join("", records);
      records.clear();
      return text;
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
      closed = true;
      Logger.getLogger("").removeHandler(this);
      drain();
    }
  }
}
