package io.supervised.engine.child.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The mailbox passes its turn to waiting callers. The test thread plays the callers and the executor. */
class CallerThreadTest {

  private record Call(String name, CallerThread callerThread, boolean isConcurrent)
      implements Delivery {
    @Override
    public void perform(Instance instance) {
      throw new AssertionError("the handler records calls");
    }

    @Override
    public void refuse(Refusal reason) {
      throw new AssertionError(reason);
    }
  }

  private final Queue<Runnable> executor = new ArrayDeque<>();
  private final List<String> handled = new ArrayList<>();
  private final Mailbox mailbox = new Mailbox(10, executor::add, delivery -> {
    Call call = (Call) delivery;
    if (call.name().equals("unsuitable") && call.callerThread().isRunning()) {
      call.callerThread().decline();
    } else {
      handled.add(call.name());
    }
  });

  private CallerThread add(String name, boolean concurrent) {
    CallerThread caller = new CallerThread();
    mailbox.add(new Call(name, caller, concurrent));
    return caller;
  }

  @Test
  void the_turn_passes_from_caller_to_caller_without_the_executor() throws InterruptedException {
    for (CallerThread caller :
        List.of(add("first", false), add("second", false), add("beside", true))) {
      caller.serve(0);
    }
    assertThat(handled).containsExactly("first", "second", "beside");
    assertThat(executor).isEmpty();
    assertThat(mailbox.isBusy()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_declined_call_runs_on_the_executor_and_keeps_its_position(boolean concurrent)
      throws InterruptedException {
    CallerThread first = add("unsuitable", concurrent);
    CallerThread second = add("second", false);
    first.serve(0);
    assertThat(handled).isEmpty();
    executor.remove().run();
    second.serve(0);
    assertThat(handled).containsExactly("unsuitable", "second");
    assertThat(mailbox.isBusy()).isFalse();
  }

  @Test
  void an_interrupted_caller_gets_no_turn() {
    assertThat(mailbox.enter()).isTrue();
    CallerThread caller = add("late", false);
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> caller.serve(TimeUnit.DAYS.toNanos(1)))
        .isInstanceOf(InterruptedException.class);
    mailbox.leave();
    executor.remove().run();
    assertThat(mailbox.isBusy()).isFalse();
  }
}
