package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Restart;
import io.supervised.engine.child.Exit;
import io.supervised.engine.core.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of the children of a segment that nobody asks anything of. */
@Tag("proves:operations")
class SegmentSupervisorTest {

  // ---- the life of a child

  @Test
  void a_crashed_child_waits_longer_each_time_and_starts_again() {
    Room room = new Room(1, SampleEntries.FIXED).open();
    for (long pause : new long[] {100, 200, 400}) {
      room.exits("fixed", Exit.CRASHED);
      assertThat(room.diary).endsWith("pause fixed " + pause);
      room.replicate();
      assertThat(room.entry("fixed").child()).map(ChildInfo::state).contains(ChildState.RESTARTING);
      room.pauseEnds("fixed");
      assertThat(room.diary).endsWith("start fixed ");
    }
    room.replicate();
    assertThat(room.entry("fixed").child())
        .hasValueSatisfying(child -> assertThat(child.restarts()).isEqualTo(3));
  }

  @ParameterizedTest
  @CsvSource({
    "PERMANENT, NORMAL, true",
    "PERMANENT, CRASHED, true",
    "TRANSIENT, NORMAL, false",
    "TRANSIENT, CRASHED, true",
    "TEMPORARY, NORMAL, false",
    "TEMPORARY, CRASHED, false",
    "TEMPORARY, NOT_TRIED, true"
  })
  void whether_a_child_that_ends_by_itself_starts_again(
      Restart restart, Exit exit, boolean starts) {
    Room room = new Room(1).open();
    room.start("x", 1, "EUR", restart);
    room.replicate();
    room.exits("x", exit);
    room.replicate();
    assertThat(room.diary.contains("pause x 100")).isEqualTo(starts);
    assertThat(room.entry("x").desired() instanceof DesiredState.Ended).isEqualTo(!starts);
    assertThat(room.segment.lacks("x")).isEqualTo(!starts);
  }

  @ParameterizedTest
  @CsvSource({
    "PERMANENT, false, true",
    "PERMANENT, true, true",
    "TEMPORARY, true, true",
    "TEMPORARY, false, false"
  })
  void whether_a_child_starts_on_the_next_node(
      Restart restart, boolean handedOver, boolean starts) {
    Room before = new Room(1, SampleEntries.ELSEWHERE).open();
    before.start("x", 1, "EUR", restart);
    before.replicate();
    if (handedOver) {
      before.segment.close();
      before.replicate();
    }
    Room room = new Room(2);
    room.registry.putAll(before.registry);
    room.open();
    assertThat(room.diary.contains("start x EUR")).isEqualTo(starts);
    room.replicate();
    assertThat(room.entry("x").desired() instanceof DesiredState.Ended).isEqualTo(!starts);
  }

  @Test
  void a_segment_is_closed_when_the_last_child_has_stopped() {
    Room room = new Room(
            1, SampleEntries.FIXED, new DeclaredChild("second", SampleEntries.declared(), 1))
        .open();
    room.stubborn = true;
    room.segment.close();
    room.stops("fixed");
    assertThat(room.diary).doesNotContain("closed");
    room.stops("second");
    assertThat(room.diary).endsWith("closed");
  }

  @Test
  void what_can_not_be_read_is_not_run() {
    Room room = new Room(1, SampleEntries.FIXED);
    room.segment.open();
    room.segment.notLoaded();
    assertThat(room.diary).containsExactly("closed");
  }

  @Test
  void before_all_is_read_no_child_is_said_to_be_missing() {
    Room room = new Room(1, SampleEntries.FIXED);
    room.segment.open();
    room.segment.loaded(new HashMap<>() {
      private static final long serialVersionUID = 1L;

      @Override
      public void forEach(BiConsumer<? super String, ? super ChildEntry> action) {
        assertThat(room.segment.lacks("fixed")).isFalse(); // as a call at this moment would find it
        super.forEach(action);
      }
    });
    assertThat(room.segment.lacks("fixed")).isFalse();
    assertThat(room.segment.lacks("nobody")).isTrue();
  }

  // ---- two parts of the grid meet

  @Test
  void a_later_decision_that_comes_to_light_is_followed() {
    Room room = Room.started("x");
    room.segment.superseded("x", SampleEntries.ended(5, 9));
    assertThat(room.diary).endsWith("stop x");
    assertThat(room.segment.lacks("x")).isTrue();
  }

  @Test
  void a_report_that_missed_a_member_is_written_once_more_when_the_grid_grows() {
    Room room = new Room(2, SampleEntries.FIXED).open();
    ChildEntry report = Objects.requireNonNull(room.writes.remove("fixed"));
    room.registry.put("fixed", report);
    room.segment.written("fixed", report.written(), Room.GRID, GridView.NONE);

    room.segment.refreshed(Map.copyOf(room.registry));
    assertThat(room.writes).containsKey("fixed");
    room.replicate();
    room.segment.refreshed(Map.copyOf(room.registry));

    assertThat(room.writes).isEmpty();
    assertThat(room.entry("fixed").report()).isEqualTo(report.report());
  }

  @Test
  void what_was_decided_here_later_is_told_again_to_who_does_not_know() {
    Room room = new Room(2, SampleEntries.FIXED).open();
    room.terminate("fixed", 3);
    room.replicate();
    room.registry.put("fixed", SampleEntries.ranElsewhere(Restart.PERMANENT));
    room.segment.refreshed(room.registry);
    room.replicate();
    assertThat(room.entry("fixed").desired()).isEqualTo(new DesiredState.Ended(new UUID(0, 3)));
    assertThat(room.diary).doesNotContain("start fixed EUR");
  }
}
