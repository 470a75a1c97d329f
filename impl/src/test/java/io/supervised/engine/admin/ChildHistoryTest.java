package io.supervised.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.admin.RecentEvents.RecordedEvent;
import io.supervised.engine.admin.http.Fields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each test begins with a child that starts on node {@code a} at second 10. */
class ChildHistoryTest {

  private static final Instant MIDNIGHT = Instant.parse("2026-12-21T00:00:00Z");

  private final List<RecordedEvent> events = new ArrayList<>();

  ChildHistoryTest() {
    addEvent(1, "node up", "a", "");
    addChildEvent(10, "started", "a", "");
  }

  private void addEvent(int second, String kind, String node, String detail) {
    addEvent(second, kind, Optional.empty(), node, detail);
  }

  private void addChildEvent(int second, String kind, String node, String detail) {
    addEvent(second, kind, Optional.of("x"), node, detail);
  }

  private void addEvent(
      int second, String kind, Optional<String> child, String node, String detail) {
    events.add(new RecordedEvent(
        events.size() + 1, MIDNIGHT.plusSeconds(second), kind, child, node, detail, "1"));
  }

  @SuppressWarnings("unchecked") // a record becomes a map of its components
  private Map<String, Object> at(int second) {
    return (Map<String, Object>) Fields.of(ChildHistory.at(MIDNIGHT.plusSeconds(second), events));
  }

  @Test
  void a_child_ran_on_a_node_until_that_node_died() {
    addEvent(20, "node down", "c", "has died");
    addChildEvent(30, "started", "b", "");
    addEvent(31, "node down", "a", "has died");
    assertThat(at(25))
        .containsEntry("node", "a")
        .containsEntry("since", MIDNIGHT.plusSeconds(10))
        .containsEntry("because", "started on a")
        .containsEntry("until", MIDNIGHT.plusSeconds(30))
        .containsEntry("then", "started on b; node a has died");
  }

  @Test
  void a_child_ran_nowhere_after_its_node_died() {
    addEvent(30, "node down", "a", "has died");
    addChildEvent(31, "stopped", "a", "");
    addChildEvent(32, "started", "b", "");
    assertThat(at(31))
        .containsEntry("node", "none")
        .containsEntry("because", "node a has died")
        .containsEntry("until", MIDNIGHT.plusSeconds(32));
  }

  @Test
  void a_child_ran_nowhere_while_its_node_was_paused() {
    addEvent(30, "stood still", "a", "for 3.0 s");
    addEvent(33, "went on", "a", "");
    assertThat(at(31))
        .containsEntry("node", "none")
        .containsEntry("because", "node a stood still for 3.0 s")
        .containsEntry("until", MIDNIGHT.plusSeconds(33));
    assertThat(at(34)).containsEntry("node", "a");
  }

  @Test
  void a_child_does_not_resume_with_its_node_after_a_crash_or_an_expired_lease() {
    addEvent(30, "stood still", "a", "for 3.0 s");
    addEvent(33, "quorum lost", "a", "too few of a, b answer");
    addEvent(33, "went on", "a", "");
    addChildEvent(35, "started", "a", "");
    addChildEvent(40, "crashed", "a", "out of tea");
    addEvent(41, "stood still", "a", "for 2.0 s");
    addEvent(43, "went on", "a", "");
    assertThat(at(34)).containsEntry("node", "none");
    assertThat(at(44)).containsEntry("node", "none");
  }

  @Test
  void a_child_ran_nowhere_while_its_node_had_no_quorum() {
    addEvent(30, "quorum lost", "a", "too few of a, b answer");
    addEvent(33, "quorum regained", "a", "with a, b");
    addChildEvent(34, "started", "a", "");
    assertThat(at(32))
        .containsEntry("node", "none")
        .containsEntry("because", "node a lost the quorum: too few of a, b answer")
        .containsEntry("until", MIDNIGHT.plusSeconds(34));
  }

  @Test
  void a_crash_is_reported_with_its_reason() {
    addChildEvent(40, "crashed", "a", "out of tea");
    assertThat(at(50))
        .containsEntry("node", "none")
        .containsEntry("because", "crashed on a: out of tea")
        .doesNotContainKey("until");
  }

  @Test
  void a_late_event_from_the_previous_node_is_ignored() {
    addChildEvent(32, "started", "b", "");
    addChildEvent(33, "stopped", "a", "");
    assertThat(at(35)).containsEntry("node", "b").containsEntry("because", "started on b");
  }

  @Test
  void a_time_before_all_events_reports_the_oldest_event() {
    assertThat(at(0))
        .doesNotContainKey("node")
        .hasEntrySatisfying(
            "because",
            because -> assertThat((String) because)
                .startsWith("no events")
                .endsWith("2026-12-21T00:00:01Z: node up on a"));
  }

  @Test
  void a_time_of_day_means_its_latest_occurrence() {
    Instant now = Instant.parse("2026-12-21T10:00:00Z");
    assertThat(ChildHistory.parseTime("03:12", now)).isEqualTo("2026-12-21T03:12:00Z");
    assertThat(ChildHistory.parseTime("23:12:30", now)).isEqualTo("2026-12-20T23:12:30Z");
    assertThat(ChildHistory.parseTime("2026-12-01T03:12:00Z", now))
        .isEqualTo("2026-12-01T03:12:00Z");
    assertThatThrownBy(() -> ChildHistory.parseTime("at three", now))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("03:12");
  }
}
