package io.supervised.engine.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long BEGIN = -5 * MINUTE; // where a clock begins is its own affair
  private static final long MILLISECOND = 1_000_000;

  private static final long STEP = NodeMetrics.INTERVAL.toNanos();
  private static final Method RUN = Runnable.class.getMethods()[0];

  private final NodeMetrics node = new NodeMetrics(BEGIN);
  private final RecentCalls calls = node.newActivation("cart");

  private void called(int times, long at, long nanos, boolean failed) {
    for (int i = 0; i < times; i++) {
      calls.record(RUN, at, nanos, failed ? new IOException() : null);
    }
  }

  @Test
  void calls_are_counted_with_their_failures_and_times() {
    called(98, BEGIN, 3 * MILLISECOND, false);
    called(2, BEGIN, 153 * MILLISECOND, true);
    LatencyHistogram figures = calls.figures(BEGIN);
    assertThat(figures.calls()).isEqualTo(100);
    assertThat(figures.failed()).isEqualTo(2);
    assertThat(figures.meanMillis()).isCloseTo(6, within(1e-6));
    assertThat(figures.busy()).isCloseTo(0.01, within(1e-6));
    assertThat(figures.millisOf(0.5)).isEqualTo(5);
    assertThat(figures.millisOf(0.99)).isEqualTo(200);
  }

  @Test
  void what_is_a_minute_old_fades_out() {
    called(100, BEGIN, MILLISECOND, false);
    assertThat(calls.figures(BEGIN + MINUTE - 1).calls()).isEqualTo(100);
    assertThat(calls.figures(BEGIN + MINUTE + MINUTE / 4).calls()).isCloseTo(75, within(1e-6));
    assertThat(calls.figures(BEGIN + 2 * MINUTE).calls()).isZero();
  }

  @Test
  void calls_before_a_silence_are_forgotten() {
    called(100, BEGIN, MILLISECOND, false);
    called(1, BEGIN + 3 * MINUTE, MILLISECOND, false);
    assertThat(calls.figures(BEGIN + 3 * MINUTE).calls()).isEqualTo(1);
  }

  @Test
  void the_shortest_and_the_longest_calls_have_a_place_too() {
    called(1, BEGIN, 0, false);
    assertThat(calls.figures(BEGIN).millisOf(1)).isEqualTo(0.01);
    called(1, BEGIN, Duration.ofDays(1).toNanos(), false);
    assertThat(calls.figures(BEGIN).millisOf(1)).isEqualTo(500_000);
  }

  @Test
  void a_method_counts_the_calls_of_all_activations_for_one_minute() {
    called(3, BEGIN, MILLISECOND, true);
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
    called(50, BEGIN, MILLISECOND, false);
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
  void nothing_is_known_of_a_child_that_nobody_calls() {
    assertThat(calls.figures(BEGIN)).isSameAs(LatencyHistogram.EMPTY);
    assertThat(LatencyHistogram.EMPTY.meanMillis()).isZero();
    assertThat(LatencyHistogram.EMPTY.millisOf(0.99)).isZero();
  }
}
