package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class CallSweeperTest {

  private final Queue<Runnable> timer = new ArrayDeque<>();
  private int left;
  private int done;
  private final CallSweeper sweep = new CallSweeper((millis, what) -> timer.add(what), this::work);

  private boolean work() {
    done++;
    if (left < 0) {
      throw new IllegalStateException("the work fails");
    }
    return left > 0;
  }

  @Test
  void goes_on_while_something_is_left_and_then_rests() {
    left = 1;
    sweep.begin();
    timer.remove().run();
    left = 0;
    timer.remove().run();
    assertThat(done).isEqualTo(2);
    assertThat(timer).isEmpty();

    sweep.begin();
    assertThat(timer).hasSize(1);
  }

  @Test
  void is_begun_once_however_much_there_is() {
    sweep.begin();
    sweep.begin();
    assertThat(timer).hasSize(1);
  }

  @Test
  void goes_on_after_a_failure() {
    left = -1;
    sweep.begin();
    assertThatThrownBy(timer.remove()::run).hasMessage("the work fails");
    assertThat(timer).hasSize(1);
  }
}
