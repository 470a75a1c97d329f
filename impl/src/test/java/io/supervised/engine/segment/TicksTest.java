package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Restart;
import io.supervised.engine.child.activation.ExitReason;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cron ticks: the permission to run one, and their replication to the next holder. */
@Tag("proves:cron")
class TicksTest {

  private static final Instant NOON = Instant.parse("2026-11-26T12:00:00Z");

  private final SegmentFixture fixture = SegmentFixture.started("x");

  @Test
  void a_tick_may_run_once_it_is_replicated() {
    CompletableFuture<Boolean> tick = tick(NOON);
    assertThat(tick).isNotDone();
    fixture.replicateDuringViewChange();
    assertThat(tick).isNotDone();
    fixture.segment.retryWrite("x");
    fixture.replicate();
    assertThat(tick).isCompletedWithValue(true);
  }

  @Test
  void the_next_holder_knows_the_last_tick() {
    assertThat(tick(NOON)).isNotDone();
    fixture.replicate();
    fixture.segment.close();
    SegmentFixture next = new SegmentFixture(2);
    next.registry.putAll(fixture.registry);
    next.open();
    assertThat(next.ticks).containsEntry("clean", NOON);
  }

  @Test
  void a_repeated_or_earlier_tick_does_not_run() {
    assertThat(tick(NOON)).isNotDone();
    fixture.replicate();
    assertThat(tick(NOON)).isCompletedWithValue(false);
    assertThat(tick(NOON.minusSeconds(60))).isCompletedWithValue(false);
  }

  @Test
  void a_tick_from_a_clock_that_is_far_ahead_blocks_no_other_tick() {
    assertThat(tick(NOON.plus(Duration.ofDays(1)))).isNotDone();
    fixture.replicate();
    assertThat(tick(NOON)).isNotDone();
    fixture.replicate();
    assertThat(tick(NOON)).isCompletedWithValue(false);
  }

  @Test
  void an_ended_activation_may_run_no_tick() {
    fixture.exits("x", ExitReason.CRASHED);
    assertThat(tick(NOON)).isCompletedWithValue(false);
  }

  @Test
  void a_closing_segment_runs_no_unreplicated_tick() {
    CompletableFuture<Boolean> tick = tick(NOON);
    fixture.segment.close();
    assertThat(tick).isCompletedWithValue(false);
    assertThat(tick(NOON.plusSeconds(60))).isCompletedWithValue(false);
  }

  @Test
  void a_child_that_is_terminated_and_started_again_has_no_missed_ticks() {
    assertThat(tick(NOON)).isNotDone();
    fixture.replicate();
    fixture.terminate("x", 2);
    fixture.replicate();
    fixture.start("x", 3, "EUR", Restart.PERMANENT);
    fixture.replicate();
    assertThat(fixture.ticks).isEmpty();
  }

  private CompletableFuture<Boolean> tick(Instant time) {
    return fixture.segment.tick("x", fixture.tokenOf("x"), "clean", time).toCompletableFuture();
  }
}
