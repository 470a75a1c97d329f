package io.supervised.engine.segment.hosting;

import io.supervised.engine.problem.Problem;
import io.supervised.engine.segment.SegmentLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Reports the segments whose passivated children are not woken, because the scan for the due ones keeps failing. Thread-safe. */
final class FailedScans {

  /** A scan also fails while nodes join or leave. */
  private static final Duration TOLERANCE = Duration.ofSeconds(10);

  private final IntPredicate isOpen;
  private final InstantSource clock;

  /** The time of the first failure by segment, oldest first. */
  private final Map<Integer, Instant> failing = new LinkedHashMap<>();

  private String cause = "";
  private boolean logged;

  FailedScans(IntPredicate isOpen, InstantSource clock) {
    this.isOpen = isOpen;
    this.clock = clock;
  }

  synchronized void failed(int segment, String reason) {
    failing.putIfAbsent(segment, clock.instant());
    cause = reason;
    Optional<Problem> problem = problem();
    if (!logged) {
      problem.ifPresent(first -> SegmentLog.LOG.warn(first.message()));
    }
    logged = problem.isPresent();
  }

  synchronized void succeeded(int segment) {
    failing.remove(segment);
  }

  synchronized Optional<Problem> problem() {
    failing.keySet().removeIf(segment -> !isOpen.test(segment));
    return failing.values().stream()
        .findFirst()
        .filter(since -> since.plus(TOLERANCE).isBefore(clock.instant()))
        .map(since -> new Problem(
            "wakeup-failing",
            SegmentLog.LOG.notScanned(failing.size(), cause),
            failing.size(),
            since));
  }
}
