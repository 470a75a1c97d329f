package io.supervised.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

class TestAttemptTest {

  private final TestAttempt job = new TestAttempt("a");

  @Test
  void the_attempts_of_one_job_share_their_key() {
    TestAttempt last = new TestAttempt("a", 3, true);

    assertThat(last.idempotencyKey())
        .isEqualTo(job.idempotencyKey())
        .isNotEqualTo(new TestAttempt("b").idempotencyKey());
    assertThat(last.fence()).isGreaterThan(job.fence());
    assertThat(last.isLastAttempt()).isTrue();
    assertThat(job.isLastAttempt()).isFalse();
  }

  @Test
  void it_shows_the_progress_until_a_test_ends_it() {
    job.progress(40);
    assertThatThrownBy(() -> job.progress(101)).isInstanceOf(IllegalArgumentException.class);
    assertThat(job.isActive()).isTrue();
    job.end();

    assertThat(job.percent()).hasValue(40);
    assertThat(job.isActive()).isFalse();
  }

  @Test
  void only_a_positive_delay_postpones_it() {
    job.postpone(Duration.ofSeconds(-1));
    assertThat(job.postponement()).isEmpty();

    assertThatThrownBy(() -> job.postpone(ChronoUnit.FOREVER.getDuration()))
        .hasMessageStartingWith("SUPV08983");

    assertThat(job.postponement()).contains(ChronoUnit.CENTURIES.getDuration());
    assertThat(job.isActive()).isFalse();
  }
}
