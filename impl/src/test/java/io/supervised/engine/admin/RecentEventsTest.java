package io.supervised.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ClusterNode;
import io.supervised.Token;
import io.supervised.engine.admin.RecentEvents.RecordedEvent;
import io.supervised.engine.node.event.SupervisorEvent.MovedAnywhere;
import io.supervised.event.ChildEvent;
import io.supervised.event.MoveEvent;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecentEventsTest {

  private static final ClusterNode NODE = new ClusterNode("a", new UUID(0, 1));

  private static final Clock CLOCK =
      Clock.fixed(Instant.parse("2026-12-21T03:12:00Z"), ZoneOffset.UTC);

  private final RecentEvents events = new RecentEvents(CLOCK);

  private static ChildEvent child(String name) {
    return new ChildEvent(name, "bean", NODE, new Token(1, "", 1, 0));
  }

  @Test
  void a_passivation_keeps_its_reason_and_displaces_no_notable_event() {
    events.add("crashed", child("y"), "sick");
    events.addLocal("stopped", child("x"), "");
    events.add("stopped", child("x"), EventRecorder.PASSIVATED);
    events.add("started", child("z"), "");

    assertThat(events.about("x", 10))
        .extracting(RecordedEvent::detail)
        .containsExactly(EventRecorder.PASSIVATED);
    assertThat(events.latestNotable(1, _ -> false))
        .extracting(RecordedEvent::kind)
        .containsExactly("crashed");
  }

  @Test
  void the_stop_of_an_internal_entity_displaces_no_notable_event_but_its_crash_does() {
    events.add("stopped", child("order/1"), "");
    events.add("crashed", child("page/1"), "sick");
    events.add("stopped", child("page/2"), "");

    assertThat(events.latestNotable(2, name -> name.startsWith("page/")))
        .extracting(event -> event.child().orElseThrow())
        .containsExactly("order/1", "page/1");
  }

  @Test
  void the_events_of_a_child_are_interleaved_with_node_events() {
    events.add("started", child("x"), "");
    events.add("started", child("y"), "");
    events.add("node down", NODE, "");
    events.add("moved", child("x"), "from a");
    assertThat(events.about("x", 10))
        .extracting(RecordedEvent::kind)
        .containsExactly("started", "node down", "moved");
    assertThat(events.about("x", 1)).extracting(RecordedEvent::number).containsExactly(4L);
    assertThat(events.after(2, 10)).extracting(RecordedEvent::number).containsExactly(3L, 4L);
    assertThat(events.after(0, 2)).extracting(RecordedEvent::number).containsExactly(1L, 2L);
    assertThat(events.latest(2)).extracting(RecordedEvent::number).containsExactly(3L, 4L);
  }

  @Test
  void merged_events_are_deduplicated_and_ordered_by_time() {
    RecentEvents other = new RecentEvents(CLOCK);
    other.started(child("x"), CLOCK.instant().minusSeconds(60));
    other.add("node down", NODE, "has died\nof thirst");
    events.add("node down", NODE, "has died");
    events.add("moved", child("x"), "from a");
    events.merge(other.all());
    events.merge(other.all());
    events.merge(List.of("", "no event", "a\u001fb\u001fc\u001fd\u001fe\u001ff"));
    assertThat(events.about("x", 10))
        .extracting(RecordedEvent::kind)
        .containsExactly("started", "node down", "moved");
    assertThat(events.after(0, 10))
        .extracting(RecordedEvent::kind)
        .containsExactly("node down", "moved");
  }

  @Test
  void one_incarnation_may_go_down_twice() {
    events.add("node down", NODE, "was left out", Duration.ofMinutes(1));
    events.add("node down", NODE, "has died");
    assertThat(events.about("x", 10))
        .extracting(RecordedEvent::detail)
        .containsExactly("was left out", "has died");
  }

  @Test
  void own_events_exclude_those_that_other_nodes_also_observe() {
    events.add("node down", NODE, "has died");
    events.addLocal("started", child("x"), "");
    events.add("stood still", NODE, "for 3.0 s", Duration.ofSeconds(3));
    RecentEvents other = new RecentEvents(CLOCK);
    other.merge(events.own());
    assertThat(other.about("x", 10))
        .extracting(RecordedEvent::kind)
        .containsExactly("stood still", "started");
  }

  @Test
  void the_oldest_events_are_dropped_at_the_limit() {
    for (int i = 0; i <= RecentEvents.MAX_EVENTS; i++) {
      events.add("started", child("x"), "");
    }
    assertThat(events.after(0, Integer.MAX_VALUE))
        .hasSize(RecentEvents.MAX_EVENTS)
        .first()
        .extracting(RecordedEvent::number)
        .isEqualTo(2L);
  }

  @Test
  void a_crash_that_is_reported_late_precedes_the_restart() {
    events.started(child("x"), CLOCK.instant().minusSeconds(60));
    events.add("stopped", child("x"), "");
    events.add("crashed", child("x"), "boom");
    events.started(
        new ChildEvent("x", "bean", NODE, new Token(1, "", 1, 1)),
        CLOCK.instant().minusMillis(5));
    RecentEvents other = new RecentEvents(CLOCK);
    other.merge(events.all());
    for (RecentEvents node : List.of(events, other)) {
      assertThat(node.about("x", 10))
          .isSortedAccordingTo(Comparator.comparing(RecordedEvent::at))
          .extracting(RecordedEvent::kind)
          .containsExactly("started", "stopped", "crashed", "started");
      assertThat(ChildHistory.at(CLOCK.instant(), node.about("x", 10)).node()).isEqualTo("a");
    }
  }

  @Test
  void a_node_restart_is_not_recorded_as_a_move() {
    EventRecorder recorder = new EventRecorder(events);
    recorder.onEvent(
        new MovedAnywhere(new MoveEvent(child("x"), new ClusterNode("a", new UUID(0, 2)))));
    recorder.onEvent(
        new MovedAnywhere(new MoveEvent(child("x"), new ClusterNode("b", new UUID(0, 3)))));
    assertThat(events.about("x", 10)).extracting(RecordedEvent::detail).containsExactly("from b");
  }
}
