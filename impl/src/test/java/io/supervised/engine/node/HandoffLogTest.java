package io.supervised.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.LogBook;
import io.supervised.engine.core.Holdings;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the log says of children that come and go. */
class HandoffLogTest {

  private final LogBook log = new LogBook();
  private final Queue<Runnable> timers = new ArrayDeque<>();
  private final HandoffLog handovers =
      new HandoffLog("a", new Even(), (millis, task) -> timers.add(task));

  /** Segments with an even number come from b, and all others from c; all go to b. */
  private static final class Even implements HandoffLog.Origins {

    @Override
    public String from(int segment) {
      return "from node '" + (segment % 2 == 0 ? "b" : "c") + "'";
    }

    @Override
    public String whyGone() {
      return ", since it leaves";
    }

    @Override
    public String to(int segment) {
      return "now on node 'b'";
    }
  }

  @AfterEach
  void close_the_book() {
    log.close();
  }

  @Test
  void one_line_sums_up_all_that_came_until_nothing_more_came() {
    handovers.come(2, 3, false);
    handovers.come(3, 1, false);
    timers.remove().run();
    assertThat(log.with("SUPV")).isEmpty();
    handovers.come(4, 4, false);
    timers.remove().run();
    handovers.come(5, 1, true);
    timers.remove().run();
    timers.remove().run();
    assertThat(log.with("SUPV"))
        .containsExactly("INFO SUPV00064: Node 'a' runs more children:"
            + " 7 from node 'b'; 1 from node 'c'; 1 that it had stopped");
    assertThat(timers).isEmpty();
  }

  @Test
  void what_goes_has_a_line_of_its_own_and_is_told_at_the_end_of_the_node_at_the_latest() {
    handovers.go(2, 3);
    handovers.go(3, 2);
    handovers.close();
    timers.remove().run();
    assertThat(log.with("SUPV"))
        .containsExactly("INFO SUPV00065: Node 'a' runs fewer children:"
            + " 5 now on node 'b', since it leaves");
  }

  @Test
  void what_came_first_is_told_first() {
    handovers.come(2, 1, false);
    handovers.go(2, 1);
    handovers.close();
    handovers.go(2, 1);
    handovers.come(2, 1, true);
    handovers.close();
    assertThat(log.with("SUPV"))
        .extracting(line -> line.contains("SUPV00064"))
        .containsExactly(true, false, false, true);
  }

  @Test
  void nothing_is_said_of_segments_without_children_and_of_what_each_node_has_of_its_own() {
    handovers.come(2, 0, false);
    handovers.go(2, 0);
    handovers.come(Holdings.LOCAL, 1, false);
    assertThat(timers).isEmpty();
  }
}
