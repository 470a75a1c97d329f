package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class CallSweeperTest {

  private final Queue<Runnable> timer = new ArrayDeque<>();
  private int remaining;
  private int done;
  private final CallSweeper sweep = new CallSweeper((millis, what) -> timer.add(what), this::work);

  private boolean work() {
    done++;
    if (remaining < 0) {
      throw new IllegalStateException("the work fails");
    }
    return remaining > 0;
  }

  @Test
  void repeats_while_work_remains_and_then_stops() {
    remaining = 1;
    sweep.schedule();
    timer.remove().run();
    remaining = 0;
    timer.remove().run();
    assertThat(done).isEqualTo(2);
    assertThat(timer).isEmpty();

    sweep.schedule();
    assertThat(timer).hasSize(1);
  }

  @Test
  void is_scheduled_only_once_at_a_time() {
    sweep.schedule();
    sweep.schedule();
    assertThat(timer).hasSize(1);
  }

  @Test
  void continues_after_a_failure() {
    remaining = -1;
    sweep.schedule();
    assertThatThrownBy(timer.remove()::run).hasMessage("the work fails");
    assertThat(timer).hasSize(1);
  }
}
