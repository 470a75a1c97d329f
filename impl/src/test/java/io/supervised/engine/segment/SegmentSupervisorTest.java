package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Restart;
import io.supervised.engine.child.activation.ExitReason;
import io.supervised.engine.core.member.GridView;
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

/** Supervision of a segment's children, apart from users' commands. */
@Tag("proves:operations")
class SegmentSupervisorTest {

  // ---- the lifecycle of a child

  @Test
  void a_crashed_child_waits_longer_each_time_and_starts_again() {
    SegmentFixture fixture = new SegmentFixture(1, SampleEntries.FIXED).open();
    for (long delay : new long[] {100, 200, 400}) {
      fixture.exits("fixed", ExitReason.CRASHED);
      assertThat(fixture.trace).endsWith("pause fixed " + delay);
      fixture.replicate();
      assertThat(fixture.entry("fixed").child())
          .map(ChildInfo::state)
          .contains(ChildState.RESTARTING);
      fixture.endBackoff("fixed");
      assertThat(fixture.trace).endsWith("start fixed ");
    }
    fixture.replicate();
    assertThat(fixture.entry("fixed").child())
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
  void the_restart_type_decides_whether_a_child_that_ends_by_itself_restarts(
      Restart restart, ExitReason exit, boolean starts) {
    SegmentFixture fixture = new SegmentFixture(1).open();
    fixture.start("x", 1, "EUR", restart);
    fixture.replicate();
    fixture.exits("x", exit);
    fixture.replicate();
    assertThat(fixture.trace.contains("pause x 100")).isEqualTo(starts);
    assertThat(fixture.entry("x").desired() instanceof DesiredState.Ended).isEqualTo(!starts);
    assertThat(fixture.segment.lacks("x")).isEqualTo(!starts);
  }

  @ParameterizedTest
  @CsvSource({
    "PERMANENT, false, true",
    "PERMANENT, true, true",
    "TEMPORARY, true, true",
    "TEMPORARY, false, false"
  })
  void a_child_starts_on_the_next_node_unless_it_is_temporary_and_its_node_died(
      Restart restart, boolean handedOff, boolean starts) {
    SegmentFixture before = new SegmentFixture(1, SampleEntries.ELSEWHERE).open();
    before.start("x", 1, "EUR", restart);
    before.replicate();
    if (handedOff) {
      before.segment.close();
      before.replicate();
    }
    SegmentFixture fixture = new SegmentFixture(2);
    fixture.registry.putAll(before.registry);
    fixture.open();
    assertThat(fixture.trace.contains("start x EUR")).isEqualTo(starts);
    fixture.replicate();
    assertThat(fixture.entry("x").desired() instanceof DesiredState.Ended).isEqualTo(!starts);
  }

  @Test
  void a_segment_is_closed_when_the_last_child_has_stopped() {
    SegmentFixture fixture = new SegmentFixture(
            1, SampleEntries.FIXED, new DeclaredChild("second", SampleEntries.declared(), 1))
        .open();
    fixture.slowToStop = true;
    fixture.segment.close();
    fixture.stops("fixed");
    assertThat(fixture.trace).doesNotContain("closed");
    fixture.stops("second");
    assertThat(fixture.trace).endsWith("closed");
  }

  @Test
  void a_segment_whose_entries_cannot_be_read_closes() {
    SegmentFixture fixture = new SegmentFixture(1, SampleEntries.FIXED);
    fixture.segment.open();
    fixture.segment.notLoaded();
    assertThat(fixture.trace).containsExactly("closed");
  }

  @Test
  void no_child_is_reported_absent_while_the_segment_loads() {
    SegmentFixture fixture = new SegmentFixture(1, SampleEntries.FIXED);
    fixture.segment.open();
    fixture.segment.loaded(new HashMap<>() {
      private static final long serialVersionUID = 1L;

      @Override
      public void forEach(BiConsumer<? super String, ? super ChildEntry> action) {
        assertThat(fixture.segment.lacks("fixed"))
            .isFalse(); // as a call at this moment would find it
        super.forEach(action);
      }
    });
    assertThat(fixture.segment.lacks("fixed")).isFalse();
    assertThat(fixture.segment.lacks("nobody")).isTrue();
  }

  // ---- two partitions merge

  @Test
  void a_newer_decision_of_another_holder_is_adopted() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.segment.superseded("x", SampleEntries.ended(5, 9));
    assertThat(fixture.trace).endsWith("stop x");
    assertThat(fixture.segment.lacks("x")).isTrue();
  }

  @Test
  void a_report_that_missed_a_member_is_written_once_more_when_the_grid_grows() {
    SegmentFixture fixture = new SegmentFixture(2, SampleEntries.FIXED).open();
    ChildEntry report = Objects.requireNonNull(fixture.writes.remove("fixed"));
    fixture.registry.put("fixed", report);
    fixture.segment.written("fixed", report.written(), SegmentFixture.GRID, GridView.NONE);

    fixture.segment.refreshed(Map.copyOf(fixture.registry));
    assertThat(fixture.writes).containsKey("fixed");
    fixture.replicate();
    fixture.segment.refreshed(Map.copyOf(fixture.registry));

    assertThat(fixture.writes).isEmpty();
    assertThat(fixture.entry("fixed").report()).isEqualTo(report.report());
  }

  @Test
  void a_newer_local_decision_is_rewritten_over_a_stale_entry() {
    SegmentFixture fixture = new SegmentFixture(2, SampleEntries.FIXED).open();
    fixture.terminate("fixed", 3);
    fixture.replicate();
    fixture.registry.put("fixed", SampleEntries.ranElsewhere(Restart.PERMANENT));
    fixture.segment.refreshed(fixture.registry);
    fixture.replicate();
    assertThat(fixture.entry("fixed").desired()).isEqualTo(new DesiredState.Ended(new UUID(0, 3)));
    assertThat(fixture.trace).doesNotContain("start fixed EUR");
  }
}
