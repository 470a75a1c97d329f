package io.supervised.engine.child.activation;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.engine.child.mailbox.Delivery;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests a child whose state is replicated after each call, before the caller gets the reply. */
@ResourceLock("Counting")
class StateAfterCallsTest {

  private final ChildFixture fixture = Counting.fixture(Durability.EACH_CALL, 0);

  @AfterEach
  void stop_all() {
    fixture.close();
  }

  /** The previous writer may have died during the write, so other nodes may lack the state. */
  @Test
  void a_restored_state_is_rewritten_before_the_first_reply_even_if_unchanged() {
    fixture.start();
    fixture.call("add");
    fixture.stop();
    await().atMost(SOON).untilAsserted(() -> assertThat(fixture.events).endsWith("ended as asked"));
    fixture.events.clear();
    fixture.replicated = new CompletableFuture<>();
    fixture.start();
    fixture.begin("from");
    fixture.awaitEvents("started", "kept");
    fixture.replicated.complete(true);
    fixture.awaitEvents("started", "kept", "from: 0");
    fixture.call("from");
    fixture.awaitEvents("started", "kept", "from: 0", "from: 0");
  }

  @Test
  void the_reply_waits_until_the_state_is_replicated() {
    CompletableFuture<Boolean> replicated = new CompletableFuture<>();
    fixture.replicated = replicated;
    fixture.start();
    fixture.begin("add");
    fixture.awaitEvents("started", "kept");
    replicated.complete(true);
    fixture.awaitEvents("started", "kept", "add: 1");
  }

  @Test
  void a_call_that_changes_nothing_writes_nothing() {
    fixture.start();
    fixture.call("add");
    fixture.call("from");
    fixture.awaitEvents("started", "kept", "add: 1", "from: -1");
  }

  @Test
  void an_unconfirmed_write_makes_the_outcome_unknown_and_the_next_call_repeats_it() {
    fixture.replicated = CompletableFuture.completedFuture(false);
    fixture.start();
    fixture.call("add");
    fixture.awaitEvents("started", "kept", "add: unknown");
    fixture.replicated = CompletableFuture.completedFuture(true);
    fixture.call("from");
    fixture.awaitEvents("started", "kept", "add: unknown", "kept", "from: -1");
  }

  @Test
  void a_stopping_child_waits_for_replication_until_its_stop_timeout() throws Exception {
    fixture.replicated = new CompletableFuture<>();
    fixture.start();
    LiveChild child = fixture.running();
    Delivery call = fixture.call("add", Counting.class.getDeclaredMethod("add"));
    Thread caller =
        new Thread(() -> child.calls().performNow(call)); // a caller thread is never interrupted
    caller.start();
    fixture.awaitEvents("started", "kept");
    fixture.stop();
    fixture.awaitEvents("started", "kept", "add: unknown", "kept", "destroyed", "ended as asked");
    caller.join();
  }

  @Test
  void a_call_that_ends_after_the_stop_timeout_does_not_wait_for_replication() {
    fixture.replicated = new CompletableFuture<>();
    fixture.start();
    fixture.begin("addWhenInterrupted");
    await().atMost(SOON).untilTrue(Counting.waits);
    fixture.stop();
    fixture.awaitEvents(
        "started", "kept", "addWhenInterrupted: unknown", "kept", "destroyed", "ended as asked");
  }

  @Test
  void a_failed_snapshot_after_a_call_crashes_the_child() {
    fixture.start();
    fixture.call("spoil");
    fixture.awaitEvents("started", "spoil: unknown", "destroyed", "crashed");
  }

  @Test
  void a_call_that_throws_a_checked_exception_saves_its_changes() {
    fixture.start();
    fixture.call("addAndThrow");
    fixture.awaitEvents("started", "kept", "addAndThrow: Exception");
  }

  @Test
  void a_call_that_crashes_the_child_saves_nothing() {
    fixture.start();
    fixture.call("crash");
    fixture.awaitEvents("started", "crash: IllegalStateException", "destroyed", "crashed");
  }

  @Test
  void a_concurrent_call_that_ends_after_a_crash_does_not_save_the_state() {
    fixture.start();
    fixture.begin("answerWhenOpen");
    await().atMost(SOON).untilTrue(Counting.waits);
    fixture.call("crash");
    await().atMost(SOON).until(() -> fixture.events.contains("crash: IllegalStateException"));
    Counting.gate.complete(true);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(fixture.events).endsWith("destroyed", "crashed"));
    assertThat(fixture.events).contains("answerWhenOpen: unknown").doesNotContain("kept");
  }

  @Test
  void a_task_that_throws_a_keep_on_exception_saves_its_changes() {
    fixture.start();
    LiveChild child = fixture.running();
    Counting counter = requireNonNull(Counting.lastCreated);
    child.schedule(Duration.ZERO, () -> {
      counter.add();
      throw new Counting.AnswerException();
    });
    fixture.awaitEvents("started", "kept");
  }

  @Test
  void changes_of_a_stage_are_saved_before_the_caller_gets_the_result() {
    fixture.start();
    fixture.begin("later");
    fixture.awaitEvents("started", "kept");
    Counting.gate.complete(true);
    fixture.awaitEvents("started", "kept", "kept", "later: 1");
  }
}
