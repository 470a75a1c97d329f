package io.supervised.faults.combination.run;

import io.supervised.launcher.TimeFactor;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The time limits of a run. They only end a hang, so they are generous. */
public final class Timing {
  public static final Duration DEADLINE =
      TimeFactor.seconds(Long.getLong("combination.deadline", 60));
  static final Duration PATIENCE = DEADLINE.multipliedBy(3);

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
