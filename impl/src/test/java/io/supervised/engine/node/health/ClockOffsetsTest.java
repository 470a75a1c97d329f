package io.supervised.engine.node.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestTimeouts;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClockOffsetsTest {

  private final ClockOffsets offsets = new ClockOffsets();

  @Test
  void a_slow_answer_is_no_offset() {
    offsets.compare(Map.of("a", 0L, "b", 9_000L), 9_000, true);

    assertThat(offsets.problem()).isEmpty();
  }

  @Test
  void an_offset_between_two_others_is_listed_until_all_members_agree() {
    offsets.compare(Map.of("a", 0L, "b", 2_500L, "c", -2_500L), 10, true);
    offsets.compare(Map.of("a", 0L, "b", 2_500L), 10, false);
    assertThat(offsets.problem().orElseThrow().message())
        .contains("'b' is about 5 s ahead of that of node 'c'");

    offsets.compare(Map.of("a", 0L, "b", 2_500L, "c", 0L), 10, true);
    assertThat(offsets.problem()).isEmpty();
  }

  @Test
  @Tag("nodes")
  void a_member_whose_clock_is_ahead_is_listed() {
    try (TestNodes nodes = new TestNodes("clock-offsets")) {
      nodes.start("a");
      ClusterSupervisor ahead = nodes.start("b");
      DeliveryControl.probe(ahead)
          .orElseThrow()
          .useClock(Clock.offset(Clock.systemUTC(), Duration.ofMinutes(5)));

      await()
          .atMost(TestTimeouts.SOON)
          .untilAsserted(() ->
              assertThat(ahead.problems().affectedByKind()).containsEntry("clock-offset", 1L));
    }
  }
}
