package io.supervised.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildContext;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("proves:rate-limits")
class RateLimitChildTest {

  private static final long SECOND = 1_000_000_000;

  private final RateLimitChild limit = new RateLimitChild();
  private final List<List<Object>> reminders = new ArrayList<>();
  private long now;

  @SuppressWarnings("UnnecessaryAssignment") // there is no container
  RateLimitChildTest() {
    limit.self = stub(
        ChildContext.class,
        (proxy, method, arguments) -> method.getName().equals("remind")
            ? reminders.add(List.of(arguments))
            : Instant.parse("2030-01-01T00:00:00Z").plusNanos(now));
  }

  private static <T> T stub(Class<T> type, InvocationHandler answers) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
  }

  @Test
  void a_restored_limit_sets_the_reminder_for_its_end() {
    assertThat(limit.acquire(1, SECOND)).isZero();
    limit.scheduleEnd();
    assertThat(reminders).containsExactly(List.of("end", Duration.ofSeconds(61), "end"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 60})
  void a_thousand_jobs_keep_the_rate_and_ask_few_times(int outageSeconds) {
    Random lateness = new Random(1);
    Queue<Long> due = new PriorityQueue<>(Collections.nCopies(1_000, 0L));
    List<Long> granted = new ArrayList<>();
    int requests = 0;
    for (; !due.isEmpty(); requests++) {
      now = due.remove();
      if (now > 10 * SECOND) {
        now = Math.max(now, (10 + outageSeconds) * SECOND);
      }
      long delay = limit.acquireOrDefer(5, SECOND);
      if (delay == 0) {
        granted.add(now);
      } else {
        due.add(now + delay + lateness.nextLong(SECOND / 25));
      }
    }
    for (int at = 5; at < granted.size(); at++) {
      assertThat(granted.get(at) - granted.get(at - 5)).isGreaterThanOrEqualTo(SECOND);
    }
    assertThat(requests).isLessThan(outageSeconds == 0 ? 2_100 : 3_000);
    assertThat(now).isLessThan((215 + outageSeconds) * SECOND);
  }

  @Test
  void a_high_rate_is_nearly_reached() {
    int granted = 0;
    for (; now < 10 * SECOND; now += SECOND / 5_000) {
      granted += limit.acquire(1_000, SECOND) == 0 ? 1 : 0;
    }
    assertThat(granted).isBetween(9_700, 10_000);
  }

  @Test
  void callers_that_never_return_delay_others_within_a_bound_and_are_forgotten() {
    assertThat(LongStream.range(0, 1_000).map(each -> limit.acquireOrDefer(1, SECOND)))
        .allMatch(delay -> delay <= 301 * SECOND);
    now += 3 * SECOND;
    assertThat(limit.acquireOrDefer(1, SECOND)).isZero();
    assertThat(limit.acquireOrDefer(1, SECOND)).isEqualTo(SECOND);
  }

  @Test
  void two_periods_of_one_name_both_hold() {
    int granted = 0;
    for (; now < 60 * SECOND; now += 2 * SECOND) {
      assertThat(limit.acquireOrDefer(1, SECOND)).isZero();
      granted += limit.acquireOrDefer(2, 60 * SECOND) == 0 ? 1 : 0;
      assertThat(limit.acquireOrDefer(1, SECOND)).isEqualTo(SECOND);
    }
    assertThat(granted).isEqualTo(2);
  }

  @Test
  void a_clock_that_goes_back_costs_one_period() {
    assertThat(limit.acquire(1, SECOND)).isZero();
    now -= 3_600 * SECOND;
    assertThat(limit.acquire(1, SECOND)).isEqualTo(SECOND);
    now += SECOND;
    assertThat(limit.acquire(1, SECOND)).isZero();
  }
}
