package io.supervised.engine.child.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.supervised.engine.metrics.CallSample;
import io.supervised.engine.metrics.LatencyHistogram;
import io.supervised.engine.metrics.MethodCalls;
import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long BEGIN = -5 * MINUTE; // the origin of nanoTime is arbitrary
  private static final long MILLISECOND = 1_000_000;

  private static final long STEP = NodeMetrics.INTERVAL.toNanos();
  private static final Method RUN = Runnable.class.getMethods()[0];

  private final NodeMetrics node = new NodeMetrics(BEGIN);
  private final RecentCalls calls = node.newActivation("cart");

  private void recordCalls(int times, long at, long nanos, boolean failed) {
    for (int i = 0; i < times; i++) {
      calls.record(RUN, at, nanos, failed ? new IOException() : null);
    }
  }

  @Test
  void calls_are_counted_with_their_failures_and_durations() {
    recordCalls(98, BEGIN, 3 * MILLISECOND, false);
    recordCalls(2, BEGIN, 153 * MILLISECOND, true);
    LatencyHistogram latencies = calls.latencies(BEGIN);
    assertThat(latencies.calls()).isEqualTo(100);
    assertThat(latencies.failed()).isEqualTo(2);
    assertThat(latencies.meanMillis()).isCloseTo(6, within(1e-6));
    assertThat(latencies.busy()).isCloseTo(0.01, within(1e-6));
    assertThat(latencies.millisOf(0.5)).isEqualTo(5);
    assertThat(latencies.millisOf(0.99)).isEqualTo(200);
  }

  @Test
  void calls_older_than_a_minute_fade_out() {
    recordCalls(100, BEGIN, MILLISECOND, false);
    assertThat(calls.latencies(BEGIN + MINUTE - 1).calls()).isEqualTo(100);
    assertThat(calls.latencies(BEGIN + MINUTE + MINUTE / 4).calls()).isCloseTo(75, within(1e-6));
    assertThat(calls.latencies(BEGIN + 2 * MINUTE).calls()).isZero();
  }

  @Test
  void calls_before_a_long_idle_period_are_not_counted() {
    recordCalls(100, BEGIN, MILLISECOND, false);
    recordCalls(1, BEGIN + 3 * MINUTE, MILLISECOND, false);
    assertThat(calls.latencies(BEGIN + 3 * MINUTE).calls()).isEqualTo(1);
  }

  @Test
  void extreme_durations_fall_into_the_first_and_last_buckets() {
    recordCalls(1, BEGIN, 0, false);
    assertThat(calls.latencies(BEGIN).millisOf(1)).isEqualTo(0.01);
    recordCalls(1, BEGIN, Duration.ofDays(1).toNanos(), false);
    assertThat(calls.latencies(BEGIN).millisOf(1)).isEqualTo(500_000);
  }

  @Test
  void a_method_counts_the_calls_of_all_activations_for_one_minute() {
    recordCalls(3, BEGIN, MILLISECOND, true);
    node.newActivation("cart").record(RUN, BEGIN, MILLISECOND, null);
    for (long now = BEGIN + STEP; now <= BEGIN + MINUTE; now += STEP) {
      node.sample(now, 0);
    }

    assertThat(node.methods(BEGIN + MINUTE))
        .extracting(
            MethodCalls::method,
            method -> method.calls().calls(),
            method -> method.calls().failed())
        .containsExactly(tuple("run", 4.0, 3.0));
    assertThat(node.methods(BEGIN + MINUTE + STEP / 2).get(0).calls().calls()).isEqualTo(2);
    node.sample(BEGIN + MINUTE + STEP, 0);
    assertThat(node.methods(BEGIN + MINUTE + STEP).get(0).calls().calls()).isZero();
  }

  @Test
  void the_history_adds_up_nodes_with_other_clocks_and_retains_a_dead_one_for_fifteen_minutes() {
    recordCalls(50, BEGIN, MILLISECOND, false);
    node.sample(BEGIN + STEP, 5);
    node.sample(BEGIN + 2 * STEP, 5);
    List<CallSample> report = node.history(BEGIN + 4 * STEP);
    ClusterHistory history = new ClusterHistory();
    history.merge(Map.of("a", report, "b", report), MINUTE);

    assertThat(history.merge(Map.of("a", report), MINUTE))
        .extracting(point -> point.calls().calls(), ClusterHistory.Point::unanswered)
        .containsExactly(tuple(20.0, 2.0), tuple(0.0, 0.0));
    assertThat(history.merge(Map.of(), 17 * MINUTE)).isEmpty();
  }

  @Test
  void a_child_without_calls_has_an_empty_histogram() {
    assertThat(calls.latencies(BEGIN)).isSameAs(LatencyHistogram.EMPTY);
    assertThat(LatencyHistogram.EMPTY.meanMillis()).isZero();
    assertThat(LatencyHistogram.EMPTY.millisOf(0.99)).isZero();
  }
}
