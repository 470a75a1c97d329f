package io.supervised.engine.child;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Pipelined;
import io.supervised.ReadOnly;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Replies that wait for replication without a thread, and pipelined calls. */
@ResourceLock("Counting")
class HeldReplyTest {
  private final CompletableFuture<Boolean> replicated = new CompletableFuture<>();
  private ChildLab lab;

  private void start(Class<?> type, Supplier<Object> constructor) {
    lab = ChildLab.of(Counting.bean(type, Durability.EACH_CALL, 0), constructor);
    lab.holdsReplies = true;
    lab.kept = replicated;
    lab.start();
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  private void awaitNoThread() {
    await().atMost(SOON).until(() -> lab.present().calls().thread() == null);
  }

  private void eventually(String... entries) {
    await().atMost(SOON).untilAsserted(() -> assertThat(lab.diary).contains(entries));
  }

  @Test
  void the_thread_is_released_but_the_next_call_waits() {
    start(Plain.class, Plain::new);
    lab.begin("add");
    lab.begin("add");
    lab.becomes("started", "kept");
    awaitNoThread();
    assertThat(lab.present().calls().work().waiting()).isEqualTo(1);

    replicated.complete(true);

    lab.becomes("started", "kept", "add: 1", "kept", "add: 2");
  }

  @Test
  void pipelined_calls_run_early_and_each_reply_has_the_result_of_its_own_call() {
    start(Hot.class, () -> new Hot(lab));
    lab.begin("add");
    lab.begin("add");
    lab.begin("size");
    lab.becomes("started", "kept", "kept");

    replicated.complete(true);

    eventually("add: [0]", "add: [0, 1]", "size: 2");
  }

  @Test
  void no_reply_reveals_a_state_whose_write_has_failed() {
    start(Hot.class, () -> new Hot(lab));
    lab.begin("add");
    lab.begin("size");
    lab.begin("crash");
    await().atMost(SOON).until(() -> !lab.present().isActive());

    replicated.complete(false);

    eventually("add: OutcomeUnknownException", "size: OutcomeUnknownException", "crash: unknown");
  }

  @Test
  void a_call_to_another_child_waits_for_the_state_of_earlier_calls() throws NoSuchMethodException {
    start(Hot.class, () -> new Hot(lab));
    lab.begin("add");
    lab.tell(Hot.class.getDeclaredMethod("forward", String.class), "forwarded");
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(() -> lab.diary.contains("at the gate")
            && lab.present().calls().thread().getState() == Thread.State.WAITING);
    assertThat(lab.diary).doesNotContain("forwarded");

    replicated.complete(true);

    eventually("forwarded");
  }

  static class Plain {
    @Keep
    private int count;

    public int add() {
      return ++count;
    }
  }

  @Pipelined
  static class Hot {
    private final ChildLab lab;

    @Keep
    private List<Integer> items = new ArrayList<>();

    Hot(ChildLab lab) {
      this.lab = lab;
    }

    public List<Integer> add() {
      items.add(items.size());
      return items;
    }

    @ReadOnly
    public int size() {
      return items.size();
    }

    public void crash() {
      throw new IllegalStateException(items.toString());
    }

    public void forward(String message) {
      lab.diary.add("at the gate");
      lab.chains().awaitOutputGate();
      lab.diary.add(message);
    }
  }
}
