package io.supervised.engine.child.activation;

import static io.supervised.engine.testing.TestTimeouts.SOON;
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
  private ChildFixture fixture;

  private void start(Class<?> type, Supplier<Object> constructor) {
    fixture = ChildFixture.of(Counting.bean(type, Durability.EACH_CALL, 0), constructor);
    fixture.holdsReplies = true;
    fixture.replicated = replicated;
    fixture.host.countCalls();
    fixture.start();
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private void awaitNoThread() {
    await().atMost(SOON).until(() -> fixture.activation().calls().thread() == null);
  }

  private void eventually(String... entries) {
    await().atMost(SOON).untilAsserted(() -> assertThat(fixture.events).contains(entries));
  }

  @Test
  void the_thread_is_released_but_the_next_call_waits() {
    start(Plain.class, Plain::new);
    fixture.begin("add");
    fixture.begin("add");
    fixture.awaitEvents("started", "kept");
    awaitNoThread();
    assertThat(fixture.activation().calls().watchdog().work().waiting()).isEqualTo(1);

    replicated.complete(true);

    fixture.awaitEvents("started", "kept", "add: 1", "kept", "add: 2");
  }

  @Test
  void pipelined_calls_run_early_and_each_reply_has_the_result_of_its_own_call() {
    start(Hot.class, () -> new Hot(fixture));
    fixture.begin("add");
    fixture.begin("add");
    fixture.begin("size");
    fixture.awaitEvents("started", "kept", "kept");

    replicated.complete(true);

    eventually("add: [0]", "add: [0, 1]", "size: 2");
  }

  @Test
  void a_commit_for_which_another_call_waits_is_counted() {
    start(Plain.class, Plain::new);
    ChildCalls calls = addTwiceAtOnce();
    await().atMost(SOON).until(() -> calls.commitWait(System.nanoTime()) > 0);
  }

  @Test
  void a_pipelined_commit_is_not_counted() {
    start(Hot.class, () -> new Hot(fixture));
    ChildCalls calls = addTwiceAtOnce();
    eventually("add: [0]", "add: [0, 1]");
    assertThat(calls.commitWait(System.nanoTime())).isZero();
  }

  private ChildCalls addTwiceAtOnce() {
    ChildCalls calls = fixture.running().calls();
    calls.mailbox().hold();
    fixture.begin("add");
    fixture.begin("add");
    calls.mailbox().resume();
    eventually("kept");
    awaitNoThread();
    replicated.complete(true);
    return calls;
  }

  @Test
  void a_closing_segment_waits_for_a_held_reply() {
    start(Hot.class, () -> new Hot(fixture));
    List<LiveChild> children = holdReply();
    CallDrain drain = new CallDrain();
    assertThat(drain.tryStop(children, fixture::stop)).isFalse();

    replicated.complete(true);

    await().atMost(SOON).until(() -> drain.tryStop(children, fixture::stop));
    eventually("add: [0]", "ended as asked");
  }

  @Test
  void a_closing_segment_stops_without_a_reply_that_outlasts_the_stop_timeout() {
    start(Hot.class, () -> new Hot(fixture));
    List<LiveChild> children = holdReply();
    CallDrain drain = new CallDrain();

    await().atMost(SOON).until(() -> drain.tryStop(children, fixture::stop));

    eventually("ended as asked");
    assertThat(fixture.events).doesNotContain("add: [0]");
  }

  @Test
  void no_step_of_a_unit_begins_between_the_last_check_and_the_stop() {
    start(Plain.class, Plain::new);
    LiveChild child = fixture.running();
    CallDrain drain = new CallDrain();
    Runnable stop = () -> {
      assertThat(child.mailbox().enterToSettle()).isFalse();
      fixture.stop();
    };

    await().atMost(SOON).until(() -> drain.tryStop(List.of(child), stop));

    eventually("ended as asked");
  }

  /** Returns the child once its mailbox is idle. */
  private List<LiveChild> holdReply() {
    fixture.begin("add");
    fixture.awaitEvents("started", "kept");
    await().atMost(SOON).until(() -> !fixture.activation().mailbox().isBusy());
    return List.of(fixture.activation());
  }

  @Test
  void no_reply_reveals_a_state_whose_write_has_failed() {
    start(Hot.class, () -> new Hot(fixture));
    fixture.begin("add");
    fixture.begin("size");
    fixture.begin("crash");
    await().atMost(SOON).until(() -> !fixture.activation().isActive());

    replicated.complete(false);

    eventually("add: OutcomeUnknownException", "size: OutcomeUnknownException", "crash: unknown");
  }

  @Test
  void a_call_to_another_child_waits_for_the_state_of_earlier_calls() throws NoSuchMethodException {
    start(Hot.class, () -> new Hot(fixture));
    fixture.begin("add");
    fixture.dispatchEvent(Hot.class.getDeclaredMethod("forward", String.class), "forwarded");
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(() -> fixture.events.contains("at the gate")
            && fixture.activation().calls().thread().getState() == Thread.State.WAITING);
    assertThat(fixture.events).doesNotContain("forwarded");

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
    private final ChildFixture fixture;

    @Keep
    private List<Integer> items = new ArrayList<>();

    Hot(ChildFixture fixture) {
      this.fixture = fixture;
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
      fixture.events.add("at the gate");
      fixture.chains().awaitOutputGate();
      fixture.events.add(message);
    }
  }
}
