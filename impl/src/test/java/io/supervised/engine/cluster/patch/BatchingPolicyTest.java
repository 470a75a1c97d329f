package io.supervised.engine.cluster.patch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BatchingPolicyTest {

  private long now = Long.MAX_VALUE - 1_000_000; // the clock overflows during each test
  private final BatchingPolicy policy = new BatchingPolicy(now);

  @Test
  void sequential_calls_are_never_delayed() {
    assertThat(batched(1_000, 100)).isZero();
  }

  @Test
  void bursts_of_blocking_calls_are_not_delayed() {
    for (int burst = 0; burst < 20; burst++) {
      assertThat(batched(1, 5_000) + batched(63, 1)).isZero();
    }
  }

  @Test
  void frequent_calls_are_batched_until_they_pause() {
    batched(1_000, 10);

    assertThat(batched(3_000, 10)).isEqualTo(3_000);
    assertThat(batched(1, 20_000)).isZero();
  }

  @Test
  void frequent_calls_whose_state_is_replicated_are_not_delayed() {
    for (int write = 0; write < 200; write++) {
      policy.count(true, now);
      assertThat(batched(16, 10)).isZero();
    }
  }

  private int batched(int messages, int intervalMicros) {
    int batched = 0;
    for (int message = 0; message < messages; message++) {
      now += TimeUnit.MICROSECONDS.toNanos(intervalMicros);
      policy.count(false, now);
      batched += policy.isBatching() ? 1 : 0;
    }
    return batched;
  }
}
