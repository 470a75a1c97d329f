package io.supervised.engine.child;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.LogCapture;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests how often failures of children are logged. */
class FailureLogTest {

  private final AtomicLong nanos = new AtomicLong(-5);
  private final FailureLog failures = new FailureLog(nanos::get);
  private final List<String> logged = new ArrayList<>();

  @Test
  void the_same_failure_of_a_child_is_logged_once_a_minute_regardless_of_its_message() {
    for (int second = 0; second < 120; second++) {
      parse("cart", "input " + second);
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    }
    assertThat(logged).containsExactly("cart: input 0", "cart: input 60");
  }

  @Test
  void other_failures_and_failures_of_other_children_are_logged_immediately() {
    parse("cart", "one");
    parse("order", "two");
    fail("cart", new IllegalStateException("three"));
    assertThat(logged).containsExactly("cart: one", "order: two", "cart: three");
  }

  @Test
  void alternating_kinds_are_throttled_separately_even_behind_one_wrapper() {
    LogCapture log = new LogCapture();
    try {
      for (int second = 0; second <= 60; second++) {
        for (Exception cause : List.of(new IOException(), new TimeoutException())) {
          fail("cart", new IllegalStateException("at " + second, cause));
        }
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      }
      assertThat(logged).containsExactly("cart: at 0", "cart: at 0", "cart: at 60", "cart: at 60");
      assertThat(log.with("SUPV00168")).hasSize(2).allMatch(line -> line.contains("59"));
    } finally {
      log.close();
    }
  }

  private void parse(String child, String message) {
    fail(child, new NumberFormatException(message));
  }

  private void fail(String child, Throwable thrown) {
    failures.report(
        child, "crash", thrown, printable -> logged.add(child + ": " + printable.getMessage()));
  }
}
