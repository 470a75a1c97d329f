package io.supervised.engine.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.message.Time;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaseGateTest {

  private Time now = new Time(1_000, 500_000);
  private final LeaseGate gate = new LeaseGate(() -> now);

  @Test
  void before_the_first_lease_nothing_is_permitted() {
    assertThat(gate.isValid()).isFalse();
  }

  @Test
  void a_lease_is_valid_only_before_its_end() {
    gate.validUntil(new Time(4_000, 503_000));
    assertThat(gate.isValid()).isTrue();
    now = new Time(3_999, 502_999);
    assertThat(gate.isValid()).isTrue();
    now = new Time(4_000, 502_999);
    assertThat(gate.isValid()).isFalse();
  }

  /** Simulates a suspended machine, whose monotonic clock does not advance. */
  @Test
  void a_lease_ends_by_the_wall_clock_too() {
    gate.validUntil(new Time(4_000, 503_000));
    now = new Time(1_001, 503_000);
    assertThat(gate.isValid()).isFalse();
  }

  /** The wall clock can be adjusted, which must not extend a lease. */
  @Test
  void setting_the_wall_clock_back_does_not_extend_a_lease() {
    gate.validUntil(new Time(4_000, 503_000));
    now = new Time(4_000, 400_000);
    assertThat(gate.isValid()).isFalse();
  }

  @Test
  void a_closed_gate_ignores_later_leases() {
    gate.validUntil(new Time(4_000, 503_000));
    gate.close();
    assertThat(gate.isValid()).isFalse();
    gate.validUntil(new Time(4_000, 503_000));
    assertThat(gate.isValid()).isFalse();
  }

  @Test
  void a_renewal_extends_the_lease() {
    gate.validUntil(new Time(4_000, 503_000));
    gate.validUntil(new Time(5_000, 504_000));
    now = new Time(4_500, 503_500);
    assertThat(gate.isValid()).isTrue();
  }

  @Test
  void a_lost_lease_is_invalid_even_with_time_left() {
    gate.validUntil(new Time(4_000, 503_000));
    gate.validUntil(Time.NEVER);
    assertThat(gate.isValid()).isFalse();
  }

  @Test
  void the_node_clock_reads_monotonic_and_wall_clock_time() {
    long mono = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    long wall = System.currentTimeMillis();
    Time read = new NodeClock().get();
    assertThat(read.mono()).isBetween(mono, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    assertThat(read.wall()).isBetween(wall, System.currentTimeMillis());
  }
}
