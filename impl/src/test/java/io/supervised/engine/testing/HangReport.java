package io.supervised.engine.testing;

import io.supervised.launcher.TimeFactor;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.PreInterruptCallback;
import org.junit.jupiter.api.extension.PreInterruptContext;

/**
 * Prints all threads to the console when a test exceeds its timeout, before JUnit interrupts it. If the test still
 * does not end, the JVM exits, because a wait such as {@code CompletableFuture.join} ignores interrupts.
 */
public final class HangReport implements PreInterruptCallback {

  /** The system property with the seconds that an interrupted test has for its clean-up. */
  public static final String GRACE_KEY = "test.grace-seconds";

  private static final Duration GRACE = TimeFactor.seconds(Long.getLong(GRACE_KEY, 120));

  @Override
  public void beforeThreadInterrupt(PreInterruptContext interrupt, ExtensionContext context) {
    String test = context.getRequiredTestClass().getName() + ", " + context.getDisplayName();
    FailureLog.CONSOLE.printf(
        "---- TIMED OUT: %s, on the thread \"%s\". A long run needs a limit such as -Dtest.timeout=2h.%n%s",
        test, interrupt.getThreadToInterrupt().getName(), threads());
    Timer timer = new Timer("hang-report", true);
    context.getStore(Namespace.create(HangReport.class)).put(timer, (AutoCloseable) timer::cancel);
    timer.schedule(
        new TimerTask() {
          @Override
          public void run() {
            FailureLog.CONSOLE.printf("---- %s ignores its interrupt, so the JVM exits.%n", test);
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            Runtime.getRuntime().halt(1); // a shutdown hook could hang like the test
          }
        },
        GRACE.toMillis());
  }

  /** {@link ThreadInfo#toString} would cut each stack after eight frames. */
  private static String threads() {
    StringBuilder text = new StringBuilder();
    for (ThreadInfo thread : ManagementFactory.getThreadMXBean().dumpAllThreads(false, false)) {
      text.append(thread.toString().lines().findFirst().orElseThrow()).append('\n');
      for (StackTraceElement frame : thread.getStackTrace()) {
        text.append("\tat ").append(frame).append('\n');
      }
    }
    return text.toString();
  }
}
