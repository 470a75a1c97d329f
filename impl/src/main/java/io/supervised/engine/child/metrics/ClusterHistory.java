package io.supervised.engine.child.metrics;

import io.supervised.engine.metrics.CallSample;
import io.supervised.engine.metrics.LatencyHistogram;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds up the call histories of all nodes. It retains what a node has reported, so its calls stay in the chart when it dies. Thread-safe. */
public final class ClusterHistory {

  private static final long STEP = NodeMetrics.INTERVAL.toNanos();
  private static final long SECOND = 1_000_000_000;

  /** Nodes sample at different moments, so the steps at both ends of their histories are incomplete. */
  private static final int COMPLETE_STEPS = NodeMetrics.RETAINED_SAMPLES - 3;

  /** By node, and by the number of the step. */
  private final Map<String, TreeMap<Long, CallSample>> nodes = new HashMap<>();

  /** The rates of the whole cluster at one time, per second. */
  public record Point(Duration age, LatencyHistogram calls, double unanswered) {

    private Point plus(Point other) {
      return new Point(age, calls.plus(other.calls), unanswered + other.unanswered);
    }
  }

  /** Merges the reports that were requested at {@code now}, and returns the points, oldest first. */
  public synchronized List<Point> merge(Map<String, List<CallSample>> reports, long now) {

    long last = Math.floorDiv(now - STEP - SECOND, STEP);
    reports.forEach(
        (node, samples) -> samples.forEach(sample -> retain(node, sample.shiftedBy(now))));
    nodes.values().forEach(steps -> steps.headMap(last - COMPLETE_STEPS).clear());
    nodes.values().removeIf(Map::isEmpty);

    Map<Long, Point> points = new TreeMap<>();
    for (TreeMap<Long, CallSample> steps : nodes.values()) {
      steps
          .headMap(last, true)
          .forEach(
              (step, sample) -> points.merge(step, rates(sample, now - step * STEP), Point::plus));
    }
    return List.copyOf(points.values());
  }

  private void retain(String node, CallSample sample) {
    Map<Long, CallSample> steps = nodes.computeIfAbsent(node, first -> new TreeMap<>());
    for (long step = Math.floorDiv(sample.from(), STEP) + 1;
        step * STEP <= sample.from() + sample.nanos();
        step++) {
      steps.put(step, sample);
    }
  }

  private static Point rates(CallSample sample, long age) {
    double perSecond = (double) SECOND / sample.nanos();
    return new Point(
        Duration.ofNanos(age),
        LatencyHistogram.EMPTY.plus(sample.calls(), perSecond),
        sample.unanswered() * perSecond);
  }
}
