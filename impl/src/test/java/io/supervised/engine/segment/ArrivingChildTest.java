package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Restart;
import io.supervised.Token;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.Registrar.Kind;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A child arrives from another segment with its state and tokens, even if the handoff is duplicated or late. */
@Tag("proves:move")
class ArrivingChildTest {

  private static final int TO = 70;
  private static final String ON_B = "on=b";

  private static SegmentFixture leaving() {
    return SegmentFixture.leaving("x", TO, ON_B);
  }

  @Test
  void a_child_starts_in_the_target_segment_once_its_arrival_is_replicated() {
    SegmentFixture target = new SegmentFixture(9).open();
    target.declaredElsewhere.put("x", new DeclaredChild("x", SampleEntries.declared(), 7));

    AsyncReply reply = target.receive(leaving().lastHandoff());

    assertThat(target.trace).doesNotContain("start x EUR");
    target.replicate();
    assertThat(reply.kind()).isEqualTo(Kind.DONE);
    assertThat(target.trace).endsWith("start x EUR");
    assertThat(target.index).isEqualTo(7);
    assertThat(target.entry("x").desired())
        .isInstanceOfSatisfying(
            DesiredState.Started.class,
            started -> assertThat(started.spec().constraint()).isEqualTo(ON_B));
  }

  @Test
  void tokens_increase_even_if_the_target_segment_has_an_older_grant() {
    SegmentFixture from = SegmentFixture.started("x"); // under grant 1
    Token before = from.tokenOf("x");
    from.move("x", 5, TO, ON_B);
    from.replicate();
    SegmentFixture target = new SegmentFixture(0).open();
    target.receive(from.lastHandoff());
    target.replicate();
    Token first = target.tokenOf("x");
    assertThat(first).isGreaterThan(before);

    target.restart("x", 6);

    assertThat(target.tokenOf("x")).isGreaterThan(first);
  }

  @Test
  void tokens_increase_across_termination_after_a_move() {
    SegmentFixture target = new SegmentFixture(0).open();
    target.receive(leaving().lastHandoff());
    target.replicate();
    Token before = target.tokenOf("x");
    target.terminate("x", 6);
    target.replicate();

    target.start("x", 7, "GBP");
    target.replicate();

    assertThat(target.tokenOf("x")).isGreaterThan(before);
  }

  @Test
  void a_duplicate_handoff_starts_the_child_once() {
    Handover handover = leaving().lastHandoff();
    SegmentFixture target = new SegmentFixture(9).open();
    target.receive(handover);
    target.replicate();

    AsyncReply second = target.receive(handover);

    assertThat(second.kind()).isEqualTo(Kind.DONE);
    assertThat(target.trace).containsOnlyOnce("start x EUR");
  }

  @Test
  void a_late_handoff_does_not_revive_a_terminated_child() {
    Handover handover = leaving().lastHandoff();
    SegmentFixture target = new SegmentFixture(9).open();
    target.receive(handover);
    target.replicate();
    target.terminate("x", 6);
    target.replicate();

    AsyncReply late = target.receive(handover);
    target.replicate();

    assertThat(late.kind()).isEqualTo(Kind.DONE);
    assertThat(target.segment.lacks("x")).isTrue();
  }

  @Test
  void a_late_handoff_does_not_bring_back_a_child_that_has_moved_again() {
    Handover handover = leaving().lastHandoff();
    SegmentFixture target = new SegmentFixture(9).open();
    target.receive(handover);
    target.replicate();
    target.move("x", 6, 80, "on=c");
    target.replicate();
    target.segment.onHandoffResult("x", 2, true);
    target.replicate();

    AsyncReply late = target.receive(handover);
    target.replicate();

    assertThat(late.kind()).isEqualTo(Kind.DONE);
    assertThat(target.entry("x").desired()).isEqualTo(new DesiredState.Placed(80));
  }

  @Test
  void the_state_is_imported_before_the_child_starts() {
    DesiredState.SavedState state =
        new DesiredState.SavedState(new UUID(0, 1), new Snapshot(1, new byte[] {4}));
    SegmentFixture target = new SegmentFixture(9).open();
    target.statesElsewhere.put("x", state);
    target.slowToRead = true;
    target.receive(leaving().lastHandoff());
    target.replicate();
    assertThat(target.trace).doesNotContain("start x EUR");

    target.read();
    target.replicate();

    assertThat(target.states)
        .hasEntrySatisfying("x", kept -> assertThat(kept.desired()).isEqualTo(state));
    assertThat(target.startId).isEqualTo(new UUID(0, 1));
    assertThat(target.trace).endsWith("start x EUR");
  }

  @Test
  void the_state_of_another_start_operation_is_not_imported() {
    SegmentFixture target = new SegmentFixture(9).open();
    target.statesElsewhere.put(
        "x", new DesiredState.SavedState(new UUID(0, 99), new Snapshot(1, new byte[] {4})));

    target.receive(leaving().lastHandoff());

    assertThat(target.states).isEmpty();
  }

  @Test
  void a_duplicate_handoff_with_a_slow_read_does_not_overwrite_a_newer_state() {
    DesiredState.SavedState old =
        new DesiredState.SavedState(new UUID(0, 1), new Snapshot(1, new byte[] {4}));
    Handover handover = leaving().lastHandoff();
    SegmentFixture target = new SegmentFixture(9).open();
    target.statesElsewhere.put("x", old);
    target.slowToRead = true;
    target.receive(handover);
    target.read();
    AsyncReply second = target.receive(handover);
    target.replicate();
    Snapshot newer = new Snapshot(1, new byte[] {5}, 1);
    target.save("x", target.tokenOf("x"), newer);

    target.read();

    assertThat(second.kind()).isEqualTo(Kind.DONE);
    assertThat(target.states)
        .hasEntrySatisfying(
            "x",
            kept -> assertThat(kept.desired())
                .isEqualTo(new DesiredState.SavedState(new UUID(0, 1), newer)));
  }

  @Test
  void a_holder_without_a_lease_accepts_no_handoff() {
    SegmentFixture target = new SegmentFixture(9).open();
    target.leased = false;

    assertThat(target.receive(leaving().lastHandoff()).kind()).isEqualTo(Kind.UNSETTLED);
  }

  @Test
  void a_handoff_is_not_accepted_if_the_lease_expires_while_the_state_is_read() {
    SegmentFixture target = new SegmentFixture(9).open();
    target.slowToRead = true;
    AsyncReply reply = target.receive(leaving().lastHandoff());
    target.leased = false;

    target.read();

    assertThat(reply.kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(target.writes).isEmpty();
  }

  @Test
  void a_move_to_the_current_constraint_does_nothing() {
    SegmentFixture target = new SegmentFixture(9).open();
    target.receive(leaving().lastHandoff());
    target.replicate();

    assertThat(target.move("x", 6, TO, ON_B).kind()).isEqualTo(Kind.DONE);
    assertThat(target.trace).doesNotContain("stop x");
  }

  @Test
  void a_temporary_child_survives_a_move() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    fixture.start("x", 1, "EUR", Restart.TEMPORARY);
    fixture.replicate();
    fixture.move("x", 5, TO, ON_B);
    fixture.replicate();
    SegmentFixture target = new SegmentFixture(9, SampleEntries.ELSEWHERE).open();

    target.receive(fixture.lastHandoff());
    target.replicate();

    assertThat(target.trace).endsWith("start x EUR");
    assertThat(target.recorded.moves).hasSize(1);
  }
}
