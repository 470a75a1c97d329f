package io.supervised.engine.node.handoff;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.testing.LogCapture;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the log lines for children that move to or from a node. */
class HandoffLogTest {

  private final LogCapture log = new LogCapture();
  private final Queue<Runnable> timers = new ArrayDeque<>();
  private final HandoffLog handoffs =
      new HandoffLog("a", new FixedDescriptions(), (millis, task) -> timers.add(task));

  /** Segments with an even number come from b, and all others from c; all go to b. */
  private static final class FixedDescriptions implements HandoffLog.Descriptions {

    @Override
    public String from(int segment) {
      return "from node '" + (segment % 2 == 0 ? "b" : "c") + "'";
    }

    @Override
    public String departureReason() {
      return ", since it leaves";
    }

    @Override
    public String to(int segment) {
      return "now on node 'b'";
    }
  }

  @AfterEach
  void close_the_log() {
    log.close();
  }

  @Test
  void arrivals_are_summarized_in_one_line_after_a_quiet_period() {
    handoffs.arrived(2, 3, false);
    handoffs.arrived(3, 1, false);
    timers.remove().run();
    assertThat(log.with("SUPV")).isEmpty();
    handoffs.arrived(4, 4, false);
    timers.remove().run();
    handoffs.arrived(5, 1, true);
    timers.remove().run();
    timers.remove().run();
    assertThat(log.with("SUPV"))
        .containsExactly("INFO SUPV00064: Node 'a' runs more children:"
            + " 7 from node 'b'; 1 from node 'c'; 1 that it had stopped");
    assertThat(timers).isEmpty();
  }

  @Test
  void departures_have_their_own_line_and_are_logged_on_close_at_the_latest() {
    handoffs.departing(2, 3);
    handoffs.departing(3, 2);
    handoffs.close();
    timers.remove().run();
    assertThat(log.with("SUPV"))
        .containsExactly("INFO SUPV00065: Node 'a' runs fewer children:"
            + " 5 now on node 'b', since it leaves");
  }

  @Test
  void the_earlier_change_is_logged_first() {
    handoffs.arrived(2, 1, false);
    handoffs.departing(2, 1);
    handoffs.close();
    handoffs.departing(2, 1);
    handoffs.arrived(2, 1, true);
    handoffs.close();
    assertThat(log.with("SUPV"))
        .extracting(line -> line.contains("SUPV00064"))
        .containsExactly(true, false, false, true);
  }

  @Test
  void empty_segments_and_the_local_segment_are_not_logged() {
    handoffs.arrived(2, 0, false);
    handoffs.departing(2, 0);
    handoffs.arrived(HeldSegments.LOCAL, 1, false);
    assertThat(timers).isEmpty();
  }
}
