package io.supervised.engine.child.metrics;

import io.supervised.engine.metrics.CallSample;
import io.supervised.engine.metrics.LatencyHistogram;
import io.supervised.engine.metrics.MethodCalls;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Aggregates this node's calls by method and over time. Times are those of {@link System#nanoTime}. Thread-safe. */
public final class NodeMetrics {

  /** The interval at which the node calls {@link #sample}. */
  public static final Duration INTERVAL = Duration.ofSeconds(5);

  /** Fifteen minutes. */
  static final int RETAINED_SAMPLES = 180;

  private final Map<String, Map<Method, MethodCounters>> beans = new ConcurrentHashMap<>();
  private final Deque<CallSample> history = new ArrayDeque<>();
  private long sampledAt;
  private long unansweredBefore;

  public NodeMetrics(long now) {
    this.sampledAt = now;
  }

  /** Returns the timer for a new activation of a bean. */
  public RecentCalls newActivation(String bean) {
    return new RecentCalls(beans.computeIfAbsent(bean, first -> new ConcurrentHashMap<>()));
  }

  /** Ends the current interval; {@code unanswered} is the total since the node's start. */
  public synchronized void sample(long now, long unanswered) {
    LatencyHistogram calls = beans.values().stream()
        .flatMap(methods -> methods.values().stream())
        .map(MethodCounters::sample)
        .reduce(LatencyHistogram.EMPTY, LatencyHistogram::plus);
    history.addLast(
        new CallSample(sampledAt, now - sampledAt, calls, unanswered - unansweredBefore));
    if (history.size() > RETAINED_SAMPLES) {
      history.removeFirst();
    }
    sampledAt = now;
    unansweredBefore = unanswered;
  }

  /** Returns the samples, oldest first, with times relative to {@code now}. */
  public synchronized List<CallSample> history(long now) {
    return history.stream().map(sample -> sample.shiftedBy(-now)).toList();
  }

  /** Returns the last minute of each method that was ever called; a name repeats for overloads. */
  public synchronized List<MethodCalls> methods(long now) {
    double elapsed = Math.max(0, Math.min(1, (double) (now - sampledAt) / INTERVAL.toNanos()));
    List<MethodCalls> all = new ArrayList<>();
    beans.forEach((bean, methods) -> methods.forEach((method, counters) ->
        all.add(new MethodCalls(bean, method.getName(), counters.lastMinute(elapsed)))));
    return all;
  }
}
