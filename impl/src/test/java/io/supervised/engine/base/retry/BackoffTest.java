package io.supervised.engine.base.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {

  private final Backoff backoff = new Backoff(100, 500);

  @Test
  void the_delay_doubles_up_to_its_limit() {
    assertThat(IntStream.rangeClosed(1, 5).mapToLong(backoff::after))
        .containsExactly(100L, 200L, 400L, 500L, 500L);
    assertThat(LongStream.iterate(backoff.millis(), backoff::following).limit(5))
        .containsExactly(100L, 200L, 400L, 500L, 500L);
  }

  @Test
  void the_longest_delay_does_not_overflow() {
    long year = Duration.ofDays(365).toMillis();
    assertThat(Backoff.fixed(year).after(Integer.MAX_VALUE)).isEqualTo(year);
  }

  @Test
  void a_run_longer_than_the_limit_resets_the_count() {
    assertThat(backoff.failuresAfter(7, 500)).isEqualTo(8);
    assertThat(backoff.failuresAfter(7, 501)).isEqualTo(1);
  }
}
