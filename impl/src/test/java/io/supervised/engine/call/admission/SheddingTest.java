package io.supervised.engine.call.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link Flows} and {@link ServiceTimes} around one queue, in simulated milliseconds. */
@Tag("proves:overload")
class SheddingTest {

  private static final long MILLI = 1_000_000;
  private static final long DEADLINE = 5_000 * MILLI;
  private static final long METHOD = 1;

  private record Call(String child, long sent, Flows.InFlight admission) {}

  private final Flows flows = new Flows();
  private final ServiceTimes times = new ServiceTimes();
  private final Deque<Call> queue = new ArrayDeque<>();
  private IntUnaryOperator millisOfCall = number -> 50;
  private IntFunction<String> childOfCall = number -> "hot";
  private long now = Long.MAX_VALUE - DEADLINE; // the clock overflows
  private @Nullable Call running;
  private long begun;
  private long ends;
  private int offered;
  private int started;
  private int answered;
  private int unknown;
  private int refusedAtOnce;

  @ParameterizedTest
  @CsvSource({"50, 2", "50, 3", "50, 10", "5, 10", "500, 3"})
  void an_overloaded_child_answers_at_its_capacity(int millis, int factor) {
    millisOfCall = number -> millis;
    offer(factor * 1_000 / millis, 60);

    assertThat(answered).isGreaterThan(58_000 / millis);
    assertThat(unknown).isZero();
    assertThat(refusedAtOnce).isGreaterThan((offered - answered) * 3 / 4);
  }

  @Test
  void calls_of_random_lengths_rarely_have_an_unknown_outcome() {
    Random random = new Random(1);
    millisOfCall = number -> 1 + (int) (49 * random.nextExponential());
    offer(60, 60);

    assertThat(answered).isGreaterThan(1_100);
    assertThat(unknown).isLessThan(offered / 100);
  }

  @Test
  void a_queue_that_many_children_share_is_kept_short() {
    millisOfCall = number -> 5;
    childOfCall = number -> "child-" + number;
    offer(600, 15);

    assertThat(answered).isGreaterThan(2_850);
    assertThat(queue).hasSizeLessThan(500);
  }

  @Test
  void an_overloaded_child_causes_no_refusal_for_another_child_method_or_deadline() {
    offer(200, 4);

    assertThat(flows.admit("hot", true, "node", METHOD, DEADLINE, now)).isNull();
    assertThat(flows.admit("other", false, "node", METHOD, DEADLINE, now)).isNotNull();
    assertThat(flows.admit("hot", true, "node", METHOD + 1, DEADLINE, now)).isNotNull();
    assertThat(flows.admit("hot", true, "node", METHOD, 12 * DEADLINE, now)).isNotNull();
  }

  @Test
  void a_burst_that_fits_is_served_even_after_an_overload() {
    offer(200, 10);
    offer(0, 5);
    int before = answered;
    burst(97);
    offer(0, 5);

    assertThat(answered - before).isEqualTo(97);
  }

  @Test
  void the_excess_of_a_burst_is_refused_before_its_deadline() {
    burst(300);
    offer(0, 5);

    assertThat(answered).isGreaterThanOrEqualTo(97);
    assertThat(unknown).isZero();
    assertThat(queue).isEmpty();
  }

  @Test
  void a_child_that_warms_up_loses_no_call() {
    millisOfCall = number -> number < 20 ? 100 : number < 120 ? 5 : 1;
    offer(500, 10);
    assertAllAnswered();
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 3_000, 4_800})
  void a_slow_call_or_a_pause_loses_no_call(int millis) {
    millisOfCall = number -> number == 500 ? millis : 5;
    offer(180, 30);
    assertAllAnswered();
  }

  @Test
  void a_long_queue_that_does_not_grow_loses_no_call() {
    burst(90);
    offer(20, 30);
    assertAllAnswered();
  }

  @Test
  void once_a_call_to_a_stuck_child_has_expired_the_next_ones_are_refused_in_time() {
    long sent = now - DEADLINE + 200 * MILLI;
    assertThat(times.isTooLate("hot", METHOD, sent, sent + DEADLINE, now)).isFalse();
    times.expired("hot", METHOD, now - DEADLINE, now, now);
    assertThat(times.isTooLate("hot", METHOD, sent, sent + DEADLINE, now)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 41, 42, 43, 44, 45, 46, 47, 48, 49})
  void a_pause_within_a_burst_causes_no_refusal_of_later_calls(int pausedCall) {
    millisOfCall = number -> number == pausedCall ? 2_500 : 25;
    burst(90);
    offer(10, 10);
    assertAllAnswered();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 12, 100})
  void a_pause_that_delays_many_calls_at_once_counts_once(int children) {
    for (int call = 0; call < 500; call++) {
      record("child-" + call % children, 2_500, 2_000);
      now += MILLI / 10;
    }
    assertThat(isRefused("child-0", 200)).isFalse();
  }

  @Test
  void a_slow_child_causes_no_refusal_of_the_waiting_calls_of_another() {
    for (int call = 0; call < 20; call++) {
      now += 900 * MILLI;
      record("slow", 900, 0);
    }
    assertThat(isRefused("slow", 800)).isTrue();
    assertThat(isRefused("fast", 200)).isFalse();
  }

  @Test
  void while_many_children_miss_deadlines_one_without_samples_is_judged_by_theirs() {
    for (int call = 0; call < 200; call++) {
      now += 20 * MILLI;
      record("child-" + call, 400, 0);
    }
    assertThat(isRefused("other", 1_000)).isTrue();
    assertThat(isRefused("other", 1_500)).isFalse();
    now += DEADLINE / 2;
    assertThat(isRefused("other", 200)).isFalse();
  }

  private void record(String child, int millisTaken, int millisLeft) {
    long deadline = now + millisLeft * MILLI;
    times.record(child, METHOD, deadline - DEADLINE, deadline, now - millisTaken * MILLI, now);
  }

  private boolean isRefused(String child, int millisLeft) {
    long deadline = now + millisLeft * MILLI;
    return times.isTooLate(child, METHOD, deadline - DEADLINE, deadline, now);
  }

  private void assertAllAnswered() {
    offer(0, 5);
    assertThat(answered).isEqualTo(offered);
  }

  private void offer(int perSecond, int seconds) {
    for (int milli = 0; milli < seconds * 1_000; milli++, now += MILLI) {
      burst((milli + 1) * perSecond / 1_000 - milli * perSecond / 1_000);
      serve();
      flows.forgetIdle(now);
    }
  }

  private void burst(int calls) {
    for (int call = 0; call < calls; call++) {
      String child = childOfCall.apply(offered++);
      Flows.InFlight admission = flows.admit(child, false, "node", METHOD, DEADLINE, now);
      if (admission == null) {
        refusedAtOnce++;
      } else {
        queue.add(new Call(child, now, admission));
      }
    }
  }

  private void serve() {
    if (running != null && now == ends) {
      end(running);
      running = null;
    }
    while (!queue.isEmpty() && isLate(queue.element())) {
      queue.remove().admission().end(false, now);
    }
    if (running == null && !queue.isEmpty()) {
      running = queue.remove();
      begun = now;
      ends = now + millisOfCall.applyAsInt(started++) * MILLI;
    }
  }

  private boolean isLate(Call call) {
    long sent = call.sent();
    return now - sent >= DEADLINE
        || times.isTooLate(call.child(), METHOD, sent, sent + DEADLINE, now);
  }

  private void end(Call call) {
    boolean inTime = now - call.sent() < DEADLINE;
    answered += inTime ? 1 : 0;
    unknown += inTime ? 0 : 1;
    call.admission().end(inTime, now);
    if (ServiceTimes.isSample(call.sent(), call.sent() + DEADLINE, begun)) {
      times.record(call.child(), METHOD, call.sent(), call.sent() + DEADLINE, begun, now);
    }
  }
}
