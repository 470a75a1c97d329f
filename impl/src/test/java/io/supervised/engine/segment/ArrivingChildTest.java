package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Restart;
import io.supervised.Token;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.state.Snapshot;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A child comes from another segment, with its state and its tokens, however often and late that is ordered. */
@Tag("proves:move")
class ArrivingChildTest {

  private static final int TO = 70;
  private static final String ON_B = "on=b";

  private static Room leaving() {
    return Room.leaving("x", TO, ON_B);
  }

  @Test
  void it_starts_where_it_goes_once_all_members_know() {
    Room there = new Room(9).open();
    there.declaredElsewhere.put("x", new DeclaredChild("x", SampleEntries.declared(), 7));

    Owed reply = there.receive(leaving().lastHandedOver());

    assertThat(there.diary).doesNotContain("start x EUR");
    there.replicate();
    assertThat(reply.kind()).isEqualTo(Kind.DONE);
    assertThat(there.diary).endsWith("start x EUR");
    assertThat(there.index).isEqualTo(7);
    assertThat(there.entry("x").desired())
        .isInstanceOfSatisfying(
            DesiredState.Started.class,
            started -> assertThat(started.spec().constraint()).isEqualTo(ON_B));
  }

  @Test
  void its_tokens_grow_though_the_other_segment_was_granted_before() {
    Room from = Room.started("x"); // under grant 1
    Token before = from.tokenOf("x");
    from.move("x", 5, TO, ON_B);
    from.replicate();
    Room there = new Room(0).open();
    there.receive(from.lastHandedOver());
    there.replicate();
    Token first = there.tokenOf("x");
    assertThat(first).isGreaterThan(before);

    there.restart("x", 6);

    assertThat(there.tokenOf("x")).isGreaterThan(first);
  }

  @Test
  void its_tokens_grow_beyond_its_end() {
    Room there = new Room(0).open();
    there.receive(leaving().lastHandedOver());
    there.replicate();
    Token before = there.tokenOf("x");
    there.terminate("x", 6);
    there.replicate();

    there.start("x", 7, "GBP");
    there.replicate();

    assertThat(there.tokenOf("x")).isGreaterThan(before);
  }

  @Test
  void an_order_that_comes_twice_starts_it_once() {
    Handover order = leaving().lastHandedOver();
    Room there = new Room(9).open();
    there.receive(order);
    there.replicate();

    Owed second = there.receive(order);

    assertThat(second.kind()).isEqualTo(Kind.DONE);
    assertThat(there.diary).containsOnlyOnce("start x EUR");
  }

  @Test
  void an_order_that_comes_after_its_end_does_not_bring_it_back() {
    Handover order = leaving().lastHandedOver();
    Room there = new Room(9).open();
    there.receive(order);
    there.replicate();
    there.terminate("x", 6);
    there.replicate();

    Owed late = there.receive(order);
    there.replicate();

    assertThat(late.kind()).isEqualTo(Kind.DONE);
    assertThat(there.segment.lacks("x")).isTrue();
  }

  @Test
  void an_order_that_comes_after_it_has_gone_on_does_not_bring_it_back() {
    Handover order = leaving().lastHandedOver();
    Room there = new Room(9).open();
    there.receive(order);
    there.replicate();
    there.move("x", 6, 80, "on=c");
    there.replicate();
    there.segment.handedOver("x", 2, true);
    there.replicate();

    Owed late = there.receive(order);
    there.replicate();

    assertThat(late.kind()).isEqualTo(Kind.DONE);
    assertThat(there.entry("x").desired()).isEqualTo(new DesiredState.Placed(80));
  }

  @Test
  void its_state_is_there_before_it_starts() {
    DesiredState.Kept state =
        new DesiredState.Kept(new UUID(0, 1), new Snapshot(1, new byte[] {4}));
    Room there = new Room(9).open();
    there.left.put("x", state);
    there.slowToRead = true;
    there.receive(leaving().lastHandedOver());
    there.replicate();
    assertThat(there.diary).doesNotContain("start x EUR");

    there.read();
    there.replicate();

    assertThat(there.states)
        .hasEntrySatisfying("x", kept -> assertThat(kept.desired()).isEqualTo(state));
    assertThat(there.life).isEqualTo(new UUID(0, 1));
    assertThat(there.diary).endsWith("start x EUR");
  }

  @Test
  void the_state_of_another_life_is_left() {
    Room there = new Room(9).open();
    there.left.put("x", new DesiredState.Kept(new UUID(0, 99), new Snapshot(1, new byte[] {4})));

    there.receive(leaving().lastHandedOver());

    assertThat(there.states).isEmpty();
  }

  @Test
  void a_second_order_that_reads_late_does_not_undo_what_was_kept_since() {
    DesiredState.Kept old = new DesiredState.Kept(new UUID(0, 1), new Snapshot(1, new byte[] {4}));
    Handover order = leaving().lastHandedOver();
    Room there = new Room(9).open();
    there.left.put("x", old);
    there.slowToRead = true;
    there.receive(order);
    there.read();
    Owed second = there.receive(order);
    there.replicate();
    Snapshot newer = new Snapshot(1, new byte[] {5}, 1);
    there.save("x", there.tokenOf("x"), newer);

    there.read();

    assertThat(second.kind()).isEqualTo(Kind.DONE);
    assertThat(there.states)
        .hasEntrySatisfying(
            "x",
            kept ->
                assertThat(kept.desired()).isEqualTo(new DesiredState.Kept(new UUID(0, 1), newer)));
  }

  @Test
  void a_holder_without_a_lease_takes_nothing() {
    Room there = new Room(9).open();
    there.leased = false;

    assertThat(there.receive(leaving().lastHandedOver()).kind()).isEqualTo(Kind.UNSETTLED);
  }

  @Test
  void a_lease_that_ends_while_the_state_is_read_takes_nothing() {
    Room there = new Room(9).open();
    there.slowToRead = true;
    Owed reply = there.receive(leaving().lastHandedOver());
    there.leased = false;

    there.read();

    assertThat(reply.kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(there.writes).isEmpty();
  }

  @Test
  void a_move_to_where_it_is_bound_does_nothing() {
    Room there = new Room(9).open();
    there.receive(leaving().lastHandedOver());
    there.replicate();

    assertThat(there.move("x", 6, TO, ON_B).kind()).isEqualTo(Kind.DONE);
    assertThat(there.diary).doesNotContain("stop x");
  }

  @Test
  void a_temporary_child_goes_on() {
    Room room = new Room(1).open();
    room.start("x", 1, "EUR", Restart.TEMPORARY);
    room.replicate();
    room.move("x", 5, TO, ON_B);
    room.replicate();
    Room there = new Room(9, SampleEntries.ELSEWHERE).open();

    there.receive(room.lastHandedOver());
    there.replicate();

    assertThat(there.diary).endsWith("start x EUR");
    assertThat(there.news.moves).hasSize(1);
  }
}
