package io.supervised.engine.call.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.CallDeniedException;
import io.supervised.IdempotencyConflictException;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.engine.call.monitor.CallerCounts.Totals;
import io.supervised.engine.segment.RegistrarNames;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CallerCountsTest {

  private final CallerCounts counts = new CallerCounts();

  @Test
  void refusals_and_exceptions_count_as_failures_and_internal_requests_do_not_count() {
    counts.recordOutcome("cart", null);
    counts.recordOutcome("cart", new IllegalStateException());
    counts.recordOutcome("cart", new NotExecutedException("refused"));
    counts.recordOutcome(RegistrarNames.at("north"), new NotExecutedException("refused"));
    assertThat(counts.lastMinute()).isEqualTo(new Totals(3, 2));
    assertThat(counts.unanswered()).isOne();
  }

  @Test
  void a_refusal_that_a_healthy_cluster_gives_is_an_answer() {
    counts.recordOutcome("cart", new NoSuchChildException("absent"));
    counts.recordOutcome("cart", new CallDeniedException("no role"));
    counts.recordOutcome("cart", new IdempotencyConflictException("other arguments"));
    assertThat(counts.unanswered()).isZero();
  }

  @Test
  void calls_leave_the_window_after_a_minute() {
    counts.recordOutcome("cart", new IllegalStateException());
    counts.sample(0);
    counts.recordOutcome("cart", null);
    counts.sample(TimeUnit.SECONDS.toNanos(55));
    assertThat(counts.lastMinute()).isEqualTo(new Totals(2, 1));
    counts.sample(TimeUnit.SECONDS.toNanos(60));
    assertThat(counts.lastMinute()).isEqualTo(new Totals(1, 0));
  }
}
