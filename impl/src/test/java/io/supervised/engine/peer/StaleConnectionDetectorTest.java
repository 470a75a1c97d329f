package io.supervised.engine.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StaleConnectionDetectorTest {

  private static final long PATIENCE = 100;

  private final StaleConnectionDetector doubt = new StaleConnectionDetector(PATIENCE, 0);

  @Test
  void a_node_that_is_heard_is_not_doubted() {
    for (long now = 0; now < 5_000; now += PATIENCE) {
      doubt.heard(now);
      assertThat(doubt.isJustified(now + PATIENCE)).isFalse();
    }
  }

  @Test
  void a_node_of_which_nothing_is_heard_is_doubted_until_the_connection_is_new() {
    assertThat(doubt.isJustified(2 * PATIENCE)).isTrue();
    doubt.made(2 * PATIENCE);
    assertThat(doubt.isJustified(3 * PATIENCE)).isFalse();
  }

  @Test
  void a_node_that_is_heard_and_calls_again_does_not_hear_this_one() {
    doubt.heard(999);
    doubt.called(1_000);
    doubt.heard(1_010);
    assertThat(doubt.isJustified(1_010)).isTrue();
    doubt.made(1_020);
    assertThat(doubt.isJustified(1_030)).isFalse();
  }

  @Test
  void a_call_that_answers_a_new_connection_is_no_reason_for_another() {
    doubt.made(1_000);
    doubt.called(1_000 + 2 * PATIENCE);
    assertThat(doubt.isJustified(1_000 + 2 * PATIENCE)).isFalse();
  }
}
