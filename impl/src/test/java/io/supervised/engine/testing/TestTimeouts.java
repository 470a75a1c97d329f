package io.supervised.engine.testing;

import io.supervised.engine.call.CallOptions;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** Timeouts for conditions that tests expect, and that are usually met immediately. */
public final class TestTimeouts {

  /** Longer than a busy machine has ever needed. */
  public static final Duration SOON = Duration.ofSeconds(60);

  /** Call options with a deadline that calls and operations meet on any machine. */
  public static final CallOptions LONG_DEADLINE = new CallOptions(SOON, 10_000, 4 << 20, List.of());

  /** The start timeout of nodes. */
  public static final Duration START = Duration.ofMinutes(2);

  static {
    // test classes run in parallel: an uncaught exception in one must not fail a wait in another
    Awaitility.doNotCatchUncaughtExceptionsByDefault();
  }

  private TestTimeouts() {}
}
