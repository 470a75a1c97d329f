package io.supervised.engine.testing;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.node.options.OwnershipOptions;
import io.supervised.launcher.TimeFactor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.awaitility.Awaitility;

/** Timeouts for conditions that tests expect, and that are usually met immediately. The {@link TimeFactor} extends them. */
public final class TestTimeouts {

  /** Longer than a busy machine has ever needed. */
  public static final Duration SOON = TimeFactor.seconds(60);

  /** Call options with a deadline that calls and operations meet on any machine. */
  public static final CallOptions LONG_DEADLINE = new CallOptions(SOON, 10_000, 4 << 20, List.of());

  /** The start timeout of nodes. */
  public static final Duration START = TimeFactor.minutes(2);

  /**
   * The lease in a test that is not about leases. It survives a stall of half its length. A longer one would slow
   * every test, because a node waits a sixth of it before it joins.
   */
  public static final Duration LEASE = TimeFactor.seconds(10);

  /** The default ownership options with that lease. */
  public static final OwnershipOptions LONG_LEASE = new OwnershipOptions(
      LEASE,
      OptionalInt.empty(),
      true,
      false,
      Optional.empty(),
      OwnershipOptions.DEFAULT_WAIT_FOR_SILENT,
      FormatGate.CURRENT);

  static {
    // test classes run in parallel: an uncaught exception in one must not fail a wait in another
    Awaitility.doNotCatchUncaughtExceptionsByDefault();
  }

  private TestTimeouts() {}
}
