package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.call.frame.CallFrame.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls to many children of a node that refuses nothing itself, in simulated milliseconds. */
@Tag("proves:overload")
class OverloadedHostTest {

  private static final Duration DEADLINE = Duration.ofSeconds(5);
  private static final int CAPACITY = 500;

  private final SimulatedCaller caller = new SimulatedCaller();
  private final Random random = new Random(1);
  private final Map<String, Integer> lastOfChild = new HashMap<>();
  private final Map<String, Long> busyUntil = new HashMap<>();
  private Supplier<String> children = () -> "child-" + random.nextInt(300);

  /** The milliseconds from the arrival of a call to its answer. By default, all calls share one queue. */
  private ToLongFunction<String> latency = child -> inQueue("node", 1_000 / CAPACITY);

  private int received;

  OverloadedHostTest() {
    caller.host = frame -> {
      if (frame instanceof Request request) {
        receive(request);
      } else {
        caller.reply(new CallFrame.Beacon(false));
      }
    };
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 7})
  void the_excess_of_a_flood_stays_unsent_and_the_host_keeps_working(int factor) {
    offer(factor * CAPACITY, 15_000);
    assertThat(caller.answered).isGreaterThan(14 * CAPACITY);
    caller.pass(6_000);

    long unknown = caller.failures.stream()
        .filter(OutcomeUnknownException.class::isInstance)
        .count();
    assertThat(unknown).isLessThan(caller.made / 100);
    assertThat(received).isEqualTo(caller.answered + unknown);
    assertThat(caller.failures)
        .hasOnlyElementsOfTypes(OverloadedException.class, OutcomeUnknownException.class);
  }

  @Test
  void a_burst_that_fits_is_served_although_most_of_it_waits_unsent() {
    offer(9 * CAPACITY, 500);
    assertThat(received).isLessThan(caller.made * 2 / 3);

    assertAllAnswered();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 500, 1_500, 3_000, 4_500})
  void a_pause_within_a_burst_that_still_fits_causes_no_refusal(int pausedCall) {
    latency = child -> inQueue("node", received == pausedCall ? 2_600 : received % 3 == 0 ? 1 : 0);
    offer(600_000, 10);

    assertAllAnswered();
  }

  @Test
  void a_burst_after_a_flood_is_served() {
    offer(3 * CAPACITY, 8_000);
    offer(CAPACITY / 5, 8_000);
    caller.failures.clear();

    offer(40 * CAPACITY, 100);

    caller.pass(6_000);
    assertThat(caller.failures).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 3_000, 4_500})
  void long_calls_that_do_not_compete_are_all_served(int millis) {
    children = () -> "child-" + caller.made;
    latency = child -> millis + random.nextInt(300);
    offer(1_000, 15_000);

    assertAllAnswered();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 200, 800})
  void a_mixture_of_short_and_long_calls_that_do_not_compete_is_served(int millis) {
    children = () -> "child-" + caller.made;
    latency = child -> random.nextInt(10) < 3 ? 3_000 : millis;
    offer(600, 15_000);

    assertAllAnswered();
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 400, 1_400})
  void a_burst_that_keeps_all_threads_busy_for_most_of_its_time_is_served(int millis) {
    children = () -> "child-" + caller.made;
    latency = child -> inQueue("thread-" + received % 1_000, millis);
    offer(4_400 / millis * 100_000, 10);

    assertAllAnswered();
  }

  @Test
  void calls_that_wait_for_later_ones_are_served() {
    children = () -> "child-" + caller.made;
    List<Request> barrier = new ArrayList<>();
    caller.host = frame -> {
      if (frame instanceof Request request && barrier.add(request) && barrier.size() == 5_000) {
        barrier.forEach(caller::answer);
      }
    };
    caller.reply(new CallFrame.Beacon(false));
    offer(500_000, 10);

    assertAllAnswered();
  }

  @Test
  void calls_that_become_slow_without_competing_are_all_served() {
    children = () -> "child-" + caller.made;
    latency = child -> Math.min(Math.max(100, caller.millis() - 2_000), 1_500);
    offer(650, 20_000);

    assertAllAnswered();
  }

  @Test
  void a_call_to_an_idle_child_passes_the_calls_to_many_slow_ones() {
    children = () -> "child-" + random.nextInt(80);
    latency = child -> inQueue(child, 200);
    offer(1_200, 3_000);

    caller.call("idle", DEADLINE);
    caller.pass(2);

    assertThat(lastOfChild).containsKey("idle");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 25})
  void a_long_queue_of_one_child_does_not_wait_for_an_earlier_burst_to_others(int millis) {
    latency = child -> inQueue(child, child.equals("deep") ? millis : 200);
    children = () -> "child-" + caller.made % 150;
    offer(300_000, 10);
    children = () -> "deep";
    offer(400_000 / millis, 10);

    assertAllAnswered();
  }

  @Test
  void a_call_of_another_flow_takes_the_unsent_calls_to_its_child_along() {
    offer(7 * CAPACITY, 2_000);
    caller.call("child-1", DEADLINE);
    int unsent = caller.made - 1;
    caller.pass(2);
    assertThat(lastOfChild.get("child-1")).isLessThan(unsent);

    caller.call("child-1", DEADLINE.multipliedBy(10));
    caller.pass(2);

    assertThat(lastOfChild).containsEntry("child-1", unsent + 1);
  }

  private void receive(Request request) {
    received++;
    int number = SimulatedCaller.numberOf(request);
    assertThat(lastOfChild.getOrDefault(request.child(), -1)).as("the order").isLessThan(number);
    lastOfChild.put(request.child(), number);
    caller.after(latency.applyAsLong(request.child()), () -> caller.answer(request));
  }

  private long inQueue(String queue, int millis) {
    long begin = Math.max(caller.millis(), busyUntil.getOrDefault(queue, 0L));
    busyUntil.put(queue, begin + millis);
    return begin + millis - caller.millis();
  }

  private void offer(int perSecond, int millis) {
    for (int milli = 0; milli < millis; milli++) {
      for (int call = milli * perSecond / 1_000; call < (milli + 1) * perSecond / 1_000; call++) {
        caller.call(children.get(), DEADLINE);
      }
      caller.pass(1);
    }
  }

  private void assertAllAnswered() {
    caller.pass(6_000);
    assertThat(caller.answered).isEqualTo(caller.made);
  }
}
