package io.supervised.faults.combination.run;

import io.supervised.launcher.TimeFactor;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The time limits of a run. */
public final class Timing {
  public static final String DEADLINE_KEY = "combination.deadline";

  /** The seconds that replace the deadline of each plan. */
  public static final Optional<Long> FIXED_DEADLINE =
      Optional.ofNullable(Long.getLong(DEADLINE_KEY));

  public static final Duration LEASE = TimeFactor.seconds(6);

  /** Only ends a hang, so it is generous. */
  static final Duration PATIENCE = TimeFactor.seconds(Math.max(90, 3 * FIXED_DEADLINE.orElse(0L)));

  private Timing() {}

  public static ConditionFactory patiently(String awaited) {
    return Awaitility.await(awaited)
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(50))
        .pollInSameThread()
        .dontCatchUncaughtExceptions();
  }
}
