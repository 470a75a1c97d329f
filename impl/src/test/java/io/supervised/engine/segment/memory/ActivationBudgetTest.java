package io.supervised.engine.segment.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.executor.ActivationRoom;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limit is 800 MB, so the target is 560 MB, and a margin 50 MB. */
@Tag("proves:heap")
class ActivationBudgetTest {

  private final ActivationRoom room = new ActivationRoom();
  private final ActivationRoom.Share children = room.new Share();
  private final ActivationBudget budget = new ActivationBudget(80, room);
  private long collections;
  private long now;
  private boolean refusing;

  private void activate(int megabytes) {
    children.resize((megabytes << 20) / ActivationRoom.COPIES_OF_STATE);
  }

  private boolean read(long megabytes) {
    long max = 1_000L << 20;
    return budget.measure(
        new HeapReading(megabytes << 20, max, max - (megabytes << 20), max, collections, 0),
        now,
        refusing);
  }

  private boolean collect(long megabytes) {
    collections++;
    return read(megabytes);
  }

  private long surplus() {
    return Math.round(budget.surplus(false) / (double) (1 << 20));
  }

  @BeforeEach
  void start() {
    read(40);
  }

  @Test
  void the_estimate_covers_the_time_between_collections() {
    activate(700);
    read(990);
    assertThat(surplus()).isEqualTo(180);
  }

  @Test
  void a_heap_with_room_overrules_the_estimate() {
    activate(700);
    read(300);
    assertThat(surplus()).isNegative();
  }

  @Test
  void the_garbage_of_passivated_children_causes_no_further_passivation() {
    activate(500);
    collect(620);
    assertThat(surplus()).isEqualTo(60);
    activate(440);
    collect(620);
    assertThat(surplus()).isZero();
  }

  @Test
  void a_modest_working_set_stays_while_another_application_exceeds_the_target() {
    activate(150);
    collect(720);
    assertThat(surplus()).isNegative();
  }

  @Test
  void a_few_children_stay_beside_a_large_application_until_it_exceeds_the_limit() {
    activate(40);
    assertThat(collect(790)).isFalse();
    assertThat(surplus()).isNegative();
    assertThat(collect(810)).isTrue();
    assertThat(collect(810)).isFalse();
    assertThat(surplus()).isEqualTo(40);
    now += TimeUnit.MINUTES.toNanos(2);
    read(810);
    assertThat(surplus()).isNegative();
  }

  @Test
  void starts_wait_for_good_only_while_the_node_refuses_children() {
    activate(300);
    collect(900);
    IntStream.range(0, 1_000).forEach(check -> budget.limitStarts(true, false));
    assertThat(room.admits(true)).isFalse();
    budget.limitStarts(false, false);
    assertThat(List.of(room.admits(true), room.admits(false))).containsExactly(true, false);
    IntStream.range(0, 1_000).forEach(check -> budget.limitStarts(false, false));
    assertThat(room.admits(false)).isTrue();
  }

  @Test
  void children_that_cannot_leave_hold_up_no_others_below_the_limit() {
    activate(700);
    collect(740);
    assertThat(budget.isExhausted(false)).isTrue();
    room.setPinned(690L << 20);
    assertThat(surplus()).isEqualTo(-40);
    collect(810);
    assertThat(budget.isExhausted(false)).isTrue();
  }

  @Test
  void growth_beyond_the_budget_holds_writes_only_while_a_passivation_can_help() {
    budget.limitStarts(false, false);
    activate(1);
    activate(560);
    assertThat(room.isOverdrawn()).isFalse();
    activate(640);
    budget.limitStarts(false, true);
    assertThat(room.isOverdrawn()).isTrue();
    activate(600);
    assertThat(room.isOverdrawn()).isFalse();
    activate(700);
    budget.limitStarts(false, false);
    assertThat(room.isOverdrawn()).isFalse();
  }

  /** Full collections, one each second. */
  private boolean collectFully(long... megabytes) {
    boolean shortage = false;
    for (long each : megabytes) {
      now += TimeUnit.SECONDS.toNanos(1);
      collections++;
      shortage = budget.measure(fixedOldGeneration(each), now, refusing);
    }
    return shortage;
  }

  /** The limit of the old generation is 665 MB, and a margin 41 MB. */
  private HeapReading fixedOldGeneration(long megabytes) {
    long max = 1_000L << 20;
    return new HeapReading(
        megabytes << 20, 700L << 20, max - (megabytes << 20), max, collections, collections);
  }

  @Test
  void passivation_ends_if_it_frees_nothing_and_begins_again_if_the_heap_grows() {
    activate(10);
    assertThat(collectFully(720)).isTrue();
    assertThat(surplus()).isEqualTo(10);

    assertThat(collectFully(720, 720)).isFalse();
    assertThat(budget.surplus(true)).isNegative();
    activate(50);
    assertThat(collectFully(760)).as("growth that the estimate explains").isFalse();
    assertThat(surplus()).isNegative();
    assertThat(collectFully(790)).isTrue();
    assertThat(surplus()).isEqualTo(50);
  }

  @Test
  void without_room_passivation_only_pauses_and_only_while_the_node_refuses() {
    activate(10);
    collectFully(900, 900, 900, 900);
    assertThat(surplus()).as("the heap may be level because of garbage").isEqualTo(10);

    refusing = true;
    collectFully(900, 900, 900);
    assertThat(budget.surplus(true)).isNegative();
    now += TimeUnit.MINUTES.toNanos(1);
    collectFully(900);
    assertThat(budget.surplus(true)).isPositive();
  }

  @Test
  void passivation_continues_while_it_frees_more_than_the_estimate() {
    activate(10);
    assertThat(collectFully(900, 870, 840, 810, 780, 750)).isTrue();
    assertThat(surplus()).isEqualTo(10);
  }

  @Test
  void a_full_old_generation_leaves_room_unless_children_pin_it_or_the_whole_heap_is_full() {
    activate(300);
    collectFully(720);
    assertThat(budget.hasRoomBesideOthers(fixedOldGeneration(720))).isTrue();
    assertThat(budget.hasRoomBesideOthers(fixedOldGeneration(810))).isFalse();
    room.setPinned(300L << 20);
    assertThat(budget.hasRoomBesideOthers(fixedOldGeneration(720))).isFalse();
  }
}
