package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildState;
import io.supervised.engine.child.Exit;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.state.Snapshot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A child leaves a segment for another one, whoever holds it meanwhile, and whatever orders are lost. */
@Tag("proves:move")
class SegmentMovesTest {

  private static final int TO = 70;
  private static final String ON_B = "on=b";

  private static Room leaving() {
    return Room.leaving("x", TO, ON_B);
  }

  private static Room nextHolder(Room before, long grant) {
    Room next = new Room(grant);
    next.registry.putAll(before.registry);
    return next.open();
  }

  @Test
  void a_child_stops_and_is_handed_over_once_all_members_know() {
    Room room = Room.started("x");

    Owed reply = room.move("x", 5, TO, ON_B);

    assertThat(room.diary).containsSubsequence("start x EUR", "stop x");
    assertThat(room.handedOver).isEmpty();
    assertThat(reply.isOpen()).isTrue();
    room.replicate();
    assertThat(reply.kind()).isEqualTo(Kind.DONE);
    assertThat(room.diary).endsWith("hand over x to 70 1");
  }

  @Test
  void a_child_that_has_not_stopped_is_not_handed_over() {
    Room room = Room.started("x");
    room.stubborn = true;
    room.move("x", 5, TO, ON_B);
    room.replicate();
    assertThat(room.handedOver).isEmpty();

    room.stops("x");

    assertThat(room.handedOver).hasSize(1);
  }

  @Test
  void a_crash_while_it_stops_changes_nothing() {
    Room room = Room.started("x");
    room.stubborn = true;
    room.move("x", 5, TO, ON_B);
    room.replicate();

    room.exits("x", Exit.CRASHED);

    assertThat(room.handedOver).hasSize(1);
  }

  @Test
  void the_next_holder_hands_it_over_with_tokens_beyond_all_of_before() {
    Room next = nextHolder(leaving(), 2);
    next.replicate();
    assertThat(next.diary).doesNotContain("start x EUR").contains("hand over x to 70 1");

    Room there = new Room(0).open();
    there.receive(next.lastHandedOver());
    there.replicate();

    assertThat(there.tokenOf("x")).isGreaterThanOrEqualTo(SampleEntries.token(2, 0));
  }

  @Test
  void the_next_holder_hands_nothing_over_before_all_members_know() {
    Room next = nextHolder(leaving(), 2);

    assertThat(next.handedOver).isEmpty();
    next.replicateInDisorder();
    assertThat(next.handedOver).isEmpty();
    next.segment.unsettled("x");
    next.replicate();

    assertThat(next.handedOver).hasSize(1);
  }

  @Test
  void an_order_that_is_lost_is_given_again() {
    Room room = leaving();
    room.segment.handedOver("x", 1, false);
    assertThat(room.again).contains("x");

    room.segment.unsettled("x");

    assertThat(room.handedOver).hasSize(2);
    assertThat(room.moved("x", 5).kind()).isEqualTo(Kind.UNSETTLED);
  }

  @Test
  void what_has_arrived_is_referred_to() {
    Room room = leaving();

    room.segment.handedOver("x", 1, true);
    room.replicate();

    assertThat(room.entry("x").desired()).isEqualTo(new DesiredState.Placed(TO));
    assertThat(room.moved("x", 5).reply().asHint()).isEqualTo(new SegmentHint(TO, 1));
    assertThat(room.terminate("x", 6).kind()).isEqualTo(Kind.ELSEWHERE);
    assertThat(nextHolder(room, 2).diary).containsExactly("opened");
  }

  @Test
  void what_has_arrived_is_said_again_where_that_is_not_known_under_this_lease() {
    Room room = leaving();
    room.segment.close();

    room.segment.handedOver("x", 1, true);
    assertThat(room.writes).doesNotContainKey("x");
    room.open();

    assertThat(room.handedOver).hasSize(2);
  }

  @Test
  void what_a_leaving_child_keeps_is_kept() {
    Room room = Room.started("x");
    room.stubborn = true;
    room.move("x", 5, TO, ON_B);

    room.save("x", room.tokenOf("x"), new Snapshot(1, new byte[] {4}));

    assertThat(room.states).containsKey("x");
  }

  @Test
  void a_move_that_is_asked_for_again_is_the_same_move() {
    Room room = leaving();

    assertThat(room.move("x", 5, TO, ON_B).kind()).isEqualTo(Kind.DONE);
    assertThat(room.handedOver).hasSize(1);
  }

  @Test
  void another_move_and_all_other_orders_wait_until_it_has_arrived() {
    Room room = leaving();

    assertThat(room.move("x", 6, 80, "on=c").kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(room.terminate("x", 7).kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(room.restart("x", 8).kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(room.start("x", 9, "EUR").kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(room.place("x", TO).kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(room.segment.lacks("x")).isFalse();
  }

  @Test
  void what_is_not_there_does_not_move() {
    Room room = new Room(1).open();

    assertThat(room.move("x", 5, TO, ON_B).kind()).isEqualTo(Kind.ABSENT);
  }

  @Test
  void a_child_that_its_bean_declares_does_not_start_again_where_it_was() {
    DeclaredChild declared = new DeclaredChild("x", SampleEntries.declared(), 2);
    Room room = new Room(1, declared).open();
    room.move("x", 5, TO, ON_B);
    room.replicate();
    room.segment.handedOver("x", 1, true);
    room.replicate();

    Room next = new Room(2, declared);
    next.registry.putAll(room.registry);
    next.open();

    assertThat(next.diary).containsExactly("opened");
  }

  @Test
  void a_name_refers_to_where_it_has_gone_last() {
    Room home = new Room(1).open();
    home.place("x", TO);
    home.refer("x", 80, 2);
    home.replicate();

    home.refer("x", 75, 1);
    home.replicate();

    assertThat(home.entry("x").desired()).isEqualTo(new DesiredState.Placed(80));
    assertThat(home.terminate("x", 5).reply().asHint()).isEqualTo(new SegmentHint(80, 2));
  }

  @Test
  void it_is_told_of_as_moving_meanwhile() {
    ChildEntry entry = leaving().entry("x");

    assertThat(entry.child().orElseThrow().state()).isEqualTo(ChildState.MOVING);
  }
}
