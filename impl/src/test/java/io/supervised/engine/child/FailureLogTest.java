package io.supervised.engine.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
    parse("cart", "four");
    assertThat(logged).containsExactly("cart: one", "order: two", "cart: three", "cart: four");
  }

  private void parse(String child, String message) {
    fail(child, new NumberFormatException(message));
  }

  private void fail(String child, Throwable thrown) {
    failures.report(child, thrown, printable -> logged.add(child + ": " + printable.getMessage()));
  }
}
