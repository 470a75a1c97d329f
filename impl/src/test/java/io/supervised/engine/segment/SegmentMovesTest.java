package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildState;
import io.supervised.engine.child.activation.ExitReason;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.Registrar.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A child leaves a segment for another one, even if the holder changes or commands are lost. */
@Tag("proves:move")
class SegmentMovesTest {

  private static final int TO = 70;
  private static final String ON_B = "on=b";

  private static SegmentFixture leaving() {
    return SegmentFixture.leaving("x", TO, ON_B);
  }

  private static SegmentFixture nextHolder(SegmentFixture before, long grant) {
    SegmentFixture next = new SegmentFixture(grant);
    next.registry.putAll(before.registry);
    return next.open();
  }

  @Test
  void a_child_stops_and_is_handed_off_once_the_move_is_replicated() {
    SegmentFixture fixture = SegmentFixture.started("x");

    AsyncReply reply = fixture.move("x", 5, TO, ON_B);

    assertThat(fixture.trace).containsSubsequence("start x EUR", "stop x");
    assertThat(fixture.handoffs).isEmpty();
    assertThat(reply.isPending()).isTrue();
    fixture.replicate();
    assertThat(reply.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).endsWith("hand over x to 70 1");
  }

  @Test
  void a_child_that_has_not_stopped_is_not_handed_off() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    fixture.move("x", 5, TO, ON_B);
    fixture.replicate();
    assertThat(fixture.handoffs).isEmpty();

    fixture.stops("x");

    assertThat(fixture.handoffs).hasSize(1);
  }

  @Test
  void a_crash_while_stopping_does_not_prevent_the_handoff() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    fixture.move("x", 5, TO, ON_B);
    fixture.replicate();

    fixture.exits("x", ExitReason.CRASHED);

    assertThat(fixture.handoffs).hasSize(1);
  }

  @Test
  void the_next_holder_hands_the_child_off_with_higher_tokens() {
    SegmentFixture next = nextHolder(leaving(), 2);
    next.replicate();
    assertThat(next.trace).doesNotContain("start x EUR").contains("hand over x to 70 1");

    SegmentFixture target = new SegmentFixture(0).open();
    target.receive(next.lastHandoff());
    target.replicate();

    assertThat(target.tokenOf("x")).isGreaterThanOrEqualTo(SampleEntries.token(2, 0));
  }

  @Test
  void the_next_holder_hands_nothing_off_before_the_move_is_replicated() {
    SegmentFixture next = nextHolder(leaving(), 2);

    assertThat(next.handoffs).isEmpty();
    next.replicateDuringViewChange();
    assertThat(next.handoffs).isEmpty();
    next.segment.retryWrite("x");
    next.replicate();

    assertThat(next.handoffs).hasSize(1);
  }

  @Test
  void a_lost_handoff_is_resent() {
    SegmentFixture fixture = leaving();
    fixture.segment.onHandoffResult("x", 1, false);
    assertThat(fixture.again).contains("x");

    fixture.segment.retryWrite("x");

    assertThat(fixture.handoffs).hasSize(2);
    assertThat(fixture.moved("x", 5).kind()).isEqualTo(Kind.UNSETTLED);
  }

  @Test
  void the_source_segment_refers_to_the_target_after_the_arrival() {
    SegmentFixture fixture = leaving();

    fixture.segment.onHandoffResult("x", 1, true);
    fixture.replicate();

    assertThat(fixture.entry("x").desired()).isEqualTo(new DesiredState.Placed(TO));
    assertThat(fixture.moved("x", 5).reply().asHint()).isEqualTo(new SegmentHint(TO, 1));
    assertThat(fixture.terminate("x", 6).kind()).isEqualTo(Kind.ELSEWHERE);
    assertThat(nextHolder(fixture, 2).trace).containsExactly("opened");
  }

  @Test
  void a_handoff_is_repeated_if_it_was_confirmed_while_the_segment_was_closed() {
    SegmentFixture fixture = leaving();
    fixture.segment.close();

    fixture.segment.onHandoffResult("x", 1, true);
    assertThat(fixture.writes).doesNotContainKey("x");
    fixture.open();

    assertThat(fixture.handoffs).hasSize(2);
  }

  @Test
  void a_leaving_child_can_still_save_its_state() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    fixture.move("x", 5, TO, ON_B);

    fixture.save("x", fixture.tokenOf("x"), new Snapshot(1, new byte[] {4}));

    assertThat(fixture.states).containsKey("x");
  }

  @Test
  void a_repeated_move_is_idempotent() {
    SegmentFixture fixture = leaving();

    assertThat(fixture.move("x", 5, TO, ON_B).kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.handoffs).hasSize(1);
  }

  @Test
  void all_other_commands_wait_until_the_child_has_arrived() {
    SegmentFixture fixture = leaving();

    assertThat(fixture.move("x", 6, 80, "on=c").kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.terminate("x", 7).kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.restart("x", 8).kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.start("x", 9, "EUR").kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.place("x", TO).kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.segment.lacks("x")).isFalse();
  }

  @Test
  void an_absent_child_does_not_move() {
    SegmentFixture fixture = new SegmentFixture(1).open();

    assertThat(fixture.move("x", 5, TO, ON_B).kind()).isEqualTo(Kind.ABSENT);
  }

  @Test
  void a_declared_child_does_not_start_again_in_its_source_segment() {
    DeclaredChild declared = new DeclaredChild("x", SampleEntries.declared(), 2);
    SegmentFixture fixture = new SegmentFixture(1, declared).open();
    fixture.move("x", 5, TO, ON_B);
    fixture.replicate();
    fixture.segment.onHandoffResult("x", 1, true);
    fixture.replicate();

    SegmentFixture next = new SegmentFixture(2, declared);
    next.registry.putAll(fixture.registry);
    next.open();

    assertThat(next.trace).containsExactly("opened");
  }

  @Test
  void a_name_refers_to_its_latest_destination() {
    SegmentFixture home = new SegmentFixture(1).open();
    home.place("x", TO);
    home.refer("x", 80, 2);
    home.replicate();

    home.refer("x", 75, 1);
    home.replicate();

    assertThat(home.entry("x").desired()).isEqualTo(new DesiredState.Placed(80));
    assertThat(home.terminate("x", 5).reply().asHint()).isEqualTo(new SegmentHint(80, 2));
  }

  @Test
  void a_child_is_reported_as_moving_during_the_handoff() {
    ChildEntry entry = leaving().entry("x");

    assertThat(entry.child().orElseThrow().state()).isEqualTo(ChildState.MOVING);
  }
}
