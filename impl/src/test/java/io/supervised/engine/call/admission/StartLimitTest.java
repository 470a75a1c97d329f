package io.supervised.engine.call.admission;

import static io.supervised.engine.call.admission.Decision.ADMIT;
import static io.supervised.engine.call.admission.Decision.LACKS_TIME;
import static io.supervised.engine.call.admission.Decision.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("proves:overload")
class StartLimitTest {

  private static final long MILLI = 1_000_000;
  private static final long DEADLINE = 5_000 * MILLI;

  private final StartLimit limit = new StartLimit(0);

  @BeforeEach
  void fill() {
    IntStream.range(0, StartLimit.MIN_LIMIT).forEach(id -> limit.begin("order/" + id, 0));
    assertThat(limit.decide("waiting", DEADLINE, false, 0)).isEqualTo(WAIT);
  }

  @Test
  void a_completed_start_makes_room_for_two_waiting_calls_before_any_new_one() {
    limit.end("order/0", MILLI);

    assertThat(limit.decide("new", DEADLINE, false, MILLI)).isEqualTo(WAIT);
    for (String child : new String[] {"waiting", "new"}) {
      assertThat(limit.decide(child, DEADLINE, true, MILLI)).isEqualTo(ADMIT);
      limit.begin(child, MILLI);
    }
    assertThat(limit.decide("third", DEADLINE, true, MILLI)).isEqualTo(WAIT);
  }

  @Test
  void a_call_without_time_is_refused_unless_its_start_has_begun() {
    assertThat(limit.decide("waiting", 2 * MILLI, true, MILLI)).isEqualTo(LACKS_TIME);
    assertThat(limit.decide("order/0", 2 * MILLI, true, MILLI)).isEqualTo(ADMIT);
  }

  @Test
  void slow_first_starts_cause_no_refusal_of_a_call_with_a_second_left() {
    IntStream.range(0, StartLimit.MIN_LIMIT).forEach(id -> limit.end("order/" + id, 4_000 * MILLI));
    assertThat(limit.decide("waiting", DEADLINE, true, 4_000 * MILLI)).isEqualTo(ADMIT);
  }

  /** Offers 100 creations a second for two simulated minutes, and counts those of the second minute. */
  @ParameterizedTest
  @ValueSource(ints = {1_500, 2_500, 3_000, 4_000})
  void slow_starts_are_answered_near_their_capacity(int millis) {
    record Start(long sent, long ends) {}
    StartLimit slow = new StartLimit(0);
    long minute = 60_000 * MILLI;
    long[] threadFreeAt = new long[StartLimit.MIN_LIMIT];
    Queue<Long> waiting = new ArrayDeque<>();
    Queue<Start> starts = new ArrayDeque<>();
    int begun = 0;
    int answered = 0;
    int late = 0;
    for (long now = 0; now < 2 * minute; now += 10 * MILLI) {
      while (!starts.isEmpty() && starts.element().ends() <= now) {
        long sent = starts.remove().sent();
        slow.end(Long.toString(sent), now);
        answered += now > minute && now - sent < DEADLINE ? 1 : 0;
        late += now > minute && now - sent >= DEADLINE ? 1 : 0;
      }
      waiting.add(now);
      for (int left = now % (50 * MILLI) == 0 ? waiting.size() : 0; left > 0; left--) {
        long sent = waiting.remove();
        String child = Long.toString(sent);
        var decision = slow.decide(child, sent + DEADLINE, now - sent >= 50 * MILLI, now);
        if (decision == WAIT) {
          waiting.add(sent);
        } else if (decision == ADMIT) {
          slow.begin(child, now);
          int thread = begun++ % threadFreeAt.length;
          threadFreeAt[thread] = Math.max(now, threadFreeAt[thread]) + millis * MILLI;
          starts.add(new Start(sent, threadFreeAt[thread]));
        }
      }
    }
    int capacity = threadFreeAt.length * 60_000 / millis;
    assertThat(answered).isGreaterThan(capacity * 8 / 10);
    assertThat(late).isLessThan(capacity / 20);
  }

  @Test
  void starts_that_hang_give_up_their_places() {
    assertThat(limit.decide("waiting", DEADLINE, true, 2_500 * MILLI)).isEqualTo(ADMIT);
  }
}
