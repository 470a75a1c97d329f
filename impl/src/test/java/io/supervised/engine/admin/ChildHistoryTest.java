package io.supervised.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.admin.RecentEvents.Occurrence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Of a child that runs on node {@code a} from second 10 on. */
class ChildHistoryTest {

  private static final Instant MIDNIGHT = Instant.parse("2026-12-21T00:00:00Z");

  private final List<Occurrence> events = new ArrayList<>();

  ChildHistoryTest() {
    happened(1, "node up", "a", "");
    ofChild(10, "started", "a", "");
  }

  private void happened(int second, String what, String node, String detail) {
    happened(second, what, Optional.empty(), node, detail);
  }

  private void ofChild(int second, String what, String node, String detail) {
    happened(second, what, Optional.of("x"), node, detail);
  }

  private void happened(
      int second, String what, Optional<String> child, String node, String detail) {
    events.add(new Occurrence(
        events.size() + 1, MIDNIGHT.plusSeconds(second), what, child, node, detail, "1"));
  }

  private Map<String, Object> at(int second) {
    return ChildHistory.at(MIDNIGHT.plusSeconds(second), events);
  }

  @Test
  void it_ran_on_a_node_until_that_had_died() {
    happened(20, "node down", "c", "has died");
    ofChild(30, "started", "b", "");
    happened(31, "node down", "a", "has died");
    assertThat(at(25))
        .containsEntry("node", "a")
        .containsEntry("since", MIDNIGHT.plusSeconds(10))
        .containsEntry("because", "started on a")
        .containsEntry("until", MIDNIGHT.plusSeconds(30))
        .containsEntry("then", "started on b; node a has died");
  }

  @Test
  void it_ran_nowhere_since_its_node_had_died() {
    happened(30, "node down", "a", "has died");
    ofChild(31, "stopped", "a", "");
    ofChild(32, "started", "b", "");
    assertThat(at(31))
        .containsEntry("node", "none")
        .containsEntry("because", "node a has died")
        .containsEntry("until", MIDNIGHT.plusSeconds(32));
  }

  @Test
  void it_ran_nowhere_while_its_node_stood_still() {
    happened(30, "stood still", "a", "for 3.0 s");
    happened(33, "went on", "a", "");
    assertThat(at(31))
        .containsEntry("node", "none")
        .containsEntry("because", "node a stood still for 3.0 s")
        .containsEntry("until", MIDNIGHT.plusSeconds(33));
    assertThat(at(34)).containsEntry("node", "a");
  }

  @Test
  void it_does_not_go_on_with_its_node_if_it_had_crashed_before_or_the_lease_was_over() {
    happened(30, "stood still", "a", "for 3.0 s");
    happened(33, "quorum lost", "a", "too few of a, b answer");
    happened(33, "went on", "a", "");
    ofChild(35, "started", "a", "");
    ofChild(40, "crashed", "a", "out of tea");
    happened(41, "stood still", "a", "for 2.0 s");
    happened(43, "went on", "a", "");
    assertThat(at(34)).containsEntry("node", "none");
    assertThat(at(44)).containsEntry("node", "none");
  }

  @Test
  void it_ran_nowhere_while_its_node_was_without_the_quorum() {
    happened(30, "quorum lost", "a", "too few of a, b answer");
    happened(33, "quorum regained", "a", "with a, b");
    ofChild(34, "started", "a", "");
    assertThat(at(32))
        .containsEntry("node", "none")
        .containsEntry("because", "node a lost the quorum: too few of a, b answer")
        .containsEntry("until", MIDNIGHT.plusSeconds(34));
  }

  @Test
  void a_crash_is_told_with_its_reason() {
    ofChild(40, "crashed", "a", "out of tea");
    assertThat(at(50))
        .containsEntry("node", "none")
        .containsEntry("because", "crashed on a: out of tea")
        .doesNotContainKey("until");
  }

  @Test
  void what_is_told_late_of_the_former_node_changes_nothing() {
    ofChild(32, "started", "b", "");
    ofChild(33, "stopped", "a", "");
    assertThat(at(35)).containsEntry("node", "b").containsEntry("because", "started on b");
  }

  @Test
  void of_the_time_before_all_events_the_first_one_is_told() {
    assertThat(at(0))
        .doesNotContainKey("node")
        .hasEntrySatisfying(
            "because",
            because -> assertThat((String) because)
                .startsWith("no events")
                .endsWith("2026-12-21T00:00:01Z: node up on a"));
  }

  @Test
  void a_time_of_day_is_the_last_one() {
    Instant now = Instant.parse("2026-12-21T10:00:00Z");
    assertThat(ChildHistory.moment("03:12", now)).isEqualTo("2026-12-21T03:12:00Z");
    assertThat(ChildHistory.moment("23:12:30", now)).isEqualTo("2026-12-20T23:12:30Z");
    assertThat(ChildHistory.moment("2026-12-01T03:12:00Z", now)).isEqualTo("2026-12-01T03:12:00Z");
    assertThatThrownBy(() -> ChildHistory.moment("at three", now))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("03:12");
  }
}
