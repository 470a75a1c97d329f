package io.supervised.engine.segment.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SegmentPlanTest {

  @Test
  void the_state_write_timeout_is_the_stop_timeout_with_a_lower_bound() {
    Duration little = Duration.ofMillis(1);
    assertThat(SegmentPlan.stateWriteTimeout(little)).isEqualTo(Duration.ofSeconds(2));
    Duration much = Duration.ofSeconds(30);
    assertThat(SegmentPlan.stateWriteTimeout(much)).isEqualTo(much);
  }
}
