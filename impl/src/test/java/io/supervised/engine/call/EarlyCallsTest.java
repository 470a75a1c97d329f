package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class EarlyCallsTest {
  private final Queue<Runnable> checks = new ArrayDeque<>();
  private final List<String> released = new ArrayList<>();
  private long waited;
  private final EarlyCalls early = new EarlyCalls((millis, task) -> checks.add(() -> {
    waited += millis;
    task.run();
  }));
  private boolean started;

  private EarlyCalls.Held call(String name) {
    return held(mayWait -> (started || !mayWait) && released.add(name));
  }

  private EarlyCalls.Held held(Predicate<Boolean> release) {
    return held(60_000, release);
  }

  private EarlyCalls.Held held(long deadlineMillis, Predicate<Boolean> release) {
    return new EarlyCalls.Held() {
      @Override
      public boolean release(boolean mayWait) {
        return release.test(mayWait);
      }

      @Override
      public long nanosLeft() {
        return TimeUnit.MILLISECONDS.toNanos(deadlineMillis - waited);
      }
    };
  }

  @Test
  void ten_thousand_calls_behind_the_start_limit_ask_a_few_times_each_and_use_all_places() {
    AtomicInteger asked = new AtomicInteger();
    AtomicInteger places = new AtomicInteger();
    for (int child = 0; child < 10_000; child++) {
      early.hold("child-" + child, held(mayWait -> {
        asked.incrementAndGet();
        return places.getAndDecrement() > 0;
      }));
    }

    int ticks = 0;
    for (; !checks.isEmpty(); ticks++) {
      places.set(50);
      checks.remove().run();
    }

    assertThat(ticks).isBetween(10_000 / 50, 10_000 / 50 + 15);
    assertThat(asked).hasValueLessThan(10 * 10_000);
  }

  @Test
  void a_call_behind_many_others_is_checked_shortly_before_its_deadline() {
    for (int child = 0; child < 100; child++) {
      early.hold("child-" + child, held(mayWait -> false));
    }
    early.hold("urgent", held(1_000, mayWait -> waited > 900 && released.add("urgent")));

    while (waited < 950) {
      checks.remove().run();
    }

    assertThat(released).containsExactly("urgent");
  }

  @Test
  void calls_run_in_order_as_soon_as_their_child_has_started() {
    early.hold(
        "order", held(mayWait -> early.append("order", call("third")) && released.add("first")));
    assertThat(early.append("order", call("second"))).isTrue();
    assertThat(early.append("other", call("other"))).isFalse();

    started = true;
    early.onStartOutcome("order");
    assertThat(released).containsExactly("first", "second", "third");
    assertThat(early.append("order", call("fourth"))).isFalse();
  }

  @Test
  void calls_are_released_if_their_child_does_not_start_in_time() {
    early.hold("order", call("first"));
    early.hold("order", call("second"));
    while (!checks.isEmpty()) {
      checks.remove().run();
    }
    assertThat(released).containsExactly("first", "second");
    assertThat(waited).isEqualTo(EarlyCalls.MAX_HOLD_MILLIS);
  }

  @Test
  void children_that_start_together_share_their_checks() {
    early.hold("order", call("order"));
    early.hold("cart", call("cart"));
    checks.remove().run();
    checks.remove().run();
    assertThat(checks).hasSize(1);

    started = true;
    checks.remove().run();
    assertThat(released).containsExactly("order", "cart");
    assertThat(checks).isEmpty();

    early.hold("stock", call("stock"));
    assertThat(checks).hasSize(1);
  }

  @Test
  void a_failed_check_strands_no_other_child() {
    early.hold("order", held(mayWait -> {
      throw new IllegalStateException("made up");
    }));
    early.hold("cart", call("cart"));

    started = true;
    assertThatIllegalStateException().isThrownBy(checks.remove()::run);
    assertThat(released).containsExactly("cart");
  }

  @Test
  void a_start_during_a_periodic_check_is_not_missed() {
    early.hold("order", held(mayWait -> {
      boolean wasStarted = started;
      if (!wasStarted) {
        started = true;
        early.onStartOutcome("order");
      }
      return wasStarted && released.add("first");
    }));

    checks.remove().run();

    assertThat(released).containsExactly("first");
  }
}
