package io.supervised.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proves:replicas")
class ReplicaSimulationTest {

  @Test
  void partitioned_state_is_never_served_stale_and_returns_with_its_replicas() {
    assertThat(ReplicaWorld.firstViolation(0, Long.getLong("replica.schedules", 1_000)))
        .isEmpty();
  }
}
