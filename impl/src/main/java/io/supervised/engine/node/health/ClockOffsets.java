package io.supervised.engine.node.health;

import io.supervised.engine.base.problem.Problems;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports members whose wall clocks differ. One member asks all others. It reads its own clock before and after, so
 * that a slow answer is not taken for an offset. Thread-safe.
 */
final class ClockOffsets {

  static final Duration INTERVAL = Duration.ofSeconds(10);

  /** Synchronized clocks differ by milliseconds. */
  private static final long TOLERANCE_MILLIS = 3_000;

  private volatile @Nullable Problem problem;

  Optional<Problem> problem() {
    return Optional.ofNullable(problem);
  }

  /** Blocks for up to a second. */
  void check(NodeSurvey survey, InstantSource clock) {
    List<String> others = survey.others();
    if (others.isEmpty() || others.stream().anyMatch(other -> other.compareTo(survey.self()) < 0)) {
      problem = null;
      return;
    }
    long asked = clock.millis();
    Map<String, Long> times =
        new TreeMap<>(Waits.join(survey.askOthers(node -> node.call(NodeOperator::wallClock))));
    boolean complete = times.size() == others.size();
    times.put(survey.self(), asked);
    compare(times, Math.abs(clock.millis() - asked), complete);
  }

  /** Takes times in epoch milliseconds that were all read within a window. A silent member may still have its offset. */
  void compare(Map<String, Long> times, long windowMillis, boolean complete) {
    Map.Entry<String, Long> ahead = Collections.max(times.entrySet(), Map.Entry.comparingByValue());
    Map.Entry<String, Long> behind =
        Collections.min(times.entrySet(), Map.Entry.comparingByValue());
    long offset = ahead.getValue() - behind.getValue();
    if (offset - windowMillis > TOLERANCE_MILLIS) {
      problem = Problems.following(
          problem,
          "clock-offset",
          EngineLog.LOG.clockOffset(ahead.getKey(), Math.round(offset / 1_000.0), behind.getKey()),
          1,
          EngineLog.LOG::warn);
    } else if (complete) {
      problem = null;
    }
  }
}
