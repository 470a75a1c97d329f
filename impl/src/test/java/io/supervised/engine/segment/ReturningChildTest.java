package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Token;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.Registrar.Kind;
import org.junit.jupiter.api.Test;

/** A child moves to another segment and back while the reply to the first handoff is still pending. */
class ReturningChildTest {

  private static final int TO = 70;

  private final SegmentFixture here = SegmentFixture.started("x");
  private final SegmentFixture there = new SegmentFixture(9).open();

  @Test
  void tokens_increase_when_a_child_returns() {
    Token before = here.tokenOf("x");
    moveAway();
    here.segment.onHandoffResult("x", 1, true);

    moveBack();

    assertThat(here.tokenOf("x")).isGreaterThan(there.tokenOf("x")).isGreaterThan(before);
    assertThat(here.entry("x").moves()).isEqualTo(2);
  }

  @Test
  void a_child_starts_on_return_even_if_its_departure_was_not_confirmed() {
    moveAway();

    assertThat(moveBack().kind()).isEqualTo(Kind.DONE);

    assertThat(here.trace).endsWith("start x EUR");
  }

  @Test
  void the_old_state_is_deleted_before_the_new_one_is_imported() {
    moveAway();
    here.states.put("x", here.entry("x"));
    here.slowToRead = true;

    moveBack();

    assertThat(here.states).isEmpty();
    assertThat(here.entry("x").desired()).isEqualTo(new DesiredState.Placed(TO));
    here.read();
    here.replicate();
    assertThat(here.trace).endsWith("start x EUR");
  }

  @Test
  void a_late_reply_does_not_confirm_the_next_move() {
    moveAway();
    moveBack();
    here.move("x", 7, 80, "on=c");
    here.replicate();

    here.segment.onHandoffResult("x", 1, true);

    here.replicate();
    assertThat(here.entry("x").desired()).isInstanceOf(DesiredState.Moved.class);
    assertThat(here.trace).endsWith("hand over x to 80 3");
  }

  private void moveAway() {
    here.move("x", 5, TO, "on=b");
    here.replicate();
    there.receive(last(here));
    there.replicate();
  }

  private AsyncReply moveBack() {
    there.move("x", 6, SegmentFixture.NUMBER, "on=a");
    there.replicate();
    AsyncReply reply = here.receive(last(there));
    here.replicate();
    return reply;
  }

  private static Handover last(SegmentFixture fixture) {
    return fixture.handoffs.get(fixture.handoffs.size() - 1);
  }
}
