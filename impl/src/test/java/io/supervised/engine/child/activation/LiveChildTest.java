package io.supervised.engine.child.activation;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Run;
import io.supervised.Token;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proves:slow-stop")
class LiveChildTest {

  @Test
  void a_child_starts_handles_a_call_and_stops() throws Exception {
    try (ChildFixture fixture = ChildFixture.of(Quiet.class, itself -> new Quiet())) {
      fixture.start();
      LiveChild child = fixture.running();
      assertThat(child.isActive()).isTrue();
      assertThat(child
              .calls()
              .performNow(fixture.call("call", Quiet.class.getDeclaredMethod("answer"))))
          .isTrue();
      fixture.stop();
      fixture.awaitEvents("started", "call: 42", "destroyed", "ended as asked");
      assertThat(child.isActive()).isFalse();
    }
  }

  @Test
  void the_context_provides_name_node_and_token() {
    CompletableFuture<ChildContext> seen = new CompletableFuture<>();
    try (ChildFixture fixture = new ChildFixture(Quiet.class, context -> {
      assertThat(context.isActive()).isTrue();
      seen.complete(context);
      return ChildFixture.instanceWithDestroy(() -> {});
    })) {
      fixture.start();
      fixture.running();
      assertThat(seen.join().name()).isEqualTo("child");
      assertThat(seen.join().node()).isEqualTo(ChildFixture.NODE);
      assertThat(seen.join().token()).isEqualTo(ChildFixture.TOKEN);
    }
  }

  @Test
  void a_stop_with_another_token_is_ignored() {
    try (ChildFixture fixture = ChildFixture.of(Quiet.class, itself -> new Quiet())) {
      fixture.start();
      LiveChild child = fixture.running();
      fixture.stop(new Token(1, "p", 2, 0));
      assertThat(child.isActive()).isTrue();
    }
  }

  @Test
  void a_stopped_child_is_not_called() throws Exception {
    Method answer = Quiet.class.getDeclaredMethod("answer");
    try (ChildFixture fixture = ChildFixture.of(Quiet.class, itself -> new Quiet())) {
      fixture.start();
      LiveChild child = fixture.running();
      fixture.stop();
      child.calls().enqueue(fixture.call("call", answer));
      await()
          .atMost(SOON)
          .untilAsserted(() ->
              assertThat(fixture.events).contains("call: NOT_HERE").contains("ended as asked"));
    }
  }

  @Test
  void a_child_without_a_lease_is_inactive_and_refuses_calls() throws Exception {
    Method answer = Quiet.class.getDeclaredMethod("answer");
    try (ChildFixture fixture = ChildFixture.of(Quiet.class, itself -> new Quiet())) {
      fixture.start();
      LiveChild child = fixture.running();
      fixture.permitted.set(false);
      assertThat(child.isActive()).isFalse();
      child.calls().performNow(fixture.call("call", answer));
      assertThat(fixture.events).containsExactly("started", "call: NO_LEASE");
    }
  }

  @Test
  void no_instance_is_created_if_the_lease_was_lost_before_the_start() {
    try (ChildFixture fixture = ChildFixture.of(Quiet.class, itself -> new Quiet())) {
      fixture.permitted.set(false);
      fixture.start();
      fixture.awaitEvents("not tried, never active");
    }
  }

  @Test
  void the_host_reports_the_maximum_stop_timeout_of_its_children() {
    try (ChildFixture fixture = ChildFixture.of(Quiet.class, itself -> new Quiet())) {
      Duration less = ChildFixture.STOP_TIMEOUT.minusMillis(1);
      Duration more = ChildFixture.STOP_TIMEOUT.plusMillis(1);
      assertThat(fixture.maxStopTimeout(less)).isEqualTo(less);
      fixture.start();
      fixture.running();
      assertThat(fixture.maxStopTimeout(less)).isEqualTo(ChildFixture.STOP_TIMEOUT);
      assertThat(fixture.maxStopTimeout(more)).isEqualTo(more);
    }
  }

  @Test
  void a_work_loop_that_returns_ends_the_child_normally() {
    try (ChildFixture fixture = ChildFixture.of(Finishing.class, itself -> new Finishing())) {
      fixture.start();
      fixture.awaitEvents("started", "destroyed", "ended by itself");
    }
  }

  @Test
  void a_work_loop_that_throws_crashes_the_child() {
    try (ChildFixture fixture = ChildFixture.of(Crashing.class, itself -> new Crashing())) {
      fixture.start();
      fixture.awaitEvents("started", "destroyed", "crashed");
    }
  }

  @Test
  void a_work_loop_is_interrupted_and_awaited_before_the_instance_is_destroyed() {
    try (ChildFixture fixture = ChildFixture.of(Interruptible.class, Interruptible::new)) {
      fixture.start();
      fixture.running();
      fixture.stop();
      fixture.awaitEvents("started", "interrupted", "destroyed", "ended as asked");
    }
  }

  @Test
  void a_running_call_is_awaited_before_the_instance_is_destroyed_and_waiting_ones_are_refused()
      throws Exception {
    Method slow = Slow.class.getDeclaredMethod("slow");
    try (ChildFixture fixture = ChildFixture.of(Slow.class, Slow::new)) {
      fixture.start();
      LiveChild child = fixture.running();
      child.calls().enqueue(fixture.call("first", slow));
      await().atMost(SOON).untilAsserted(() -> assertThat(fixture.events).contains("call begins"));
      child.calls().enqueue(fixture.call("second", slow));
      fixture.stop();
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).contains("second: NOT_HERE"));
      fixture.release.countDown();
      fixture.awaitEvents(
          "started",
          "call begins",
          "second: NOT_HERE",
          "call ends",
          "first: null",
          "destroyed",
          "ended as asked");
    }
  }

  @Test
  void a_call_whose_reply_fails_does_not_block_the_next_call() throws Exception {
    Method answer = Quiet.class.getDeclaredMethod("answer");
    try (ChildFixture fixture = ChildFixture.of(Quiet.class, itself -> new Quiet())) {
      fixture.start();
      LiveChild child = fixture.running();
      child.calls().enqueue(fixture.outOfMemoryCall());
      child.calls().enqueue(fixture.call("next", answer));
      fixture.awaitEvents("started", "next: 42");
    }
  }

  @Test
  void a_busy_child_is_not_called_on_the_caller_thread() throws Exception {
    Method slow = Slow.class.getDeclaredMethod("slow");
    try (ChildFixture fixture = ChildFixture.of(Slow.class, Slow::new)) {
      fixture.start();
      LiveChild child = fixture.running();
      child.calls().enqueue(fixture.call("first", slow));
      await().atMost(SOON).untilAsserted(() -> assertThat(fixture.events).contains("call begins"));
      assertThat(child.calls().performNow(fixture.call("second", slow))).isFalse();
      fixture.release.countDown();
      fixture.awaitEvents("started", "call begins", "call ends", "first: null");
    }
  }

  static class Quiet {
    int answer() {
      return 42;
    }
  }

  static class Finishing {
    @Run
    void loop() {
      // returns immediately
    }
  }

  static class Crashing {
    @Run
    void loop() {
      throw new IllegalStateException("enough");
    }
  }

  record Interruptible(ChildFixture fixture) {
    @Run
    void loop() {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException stop) {
        fixture.events.add("interrupted");
      }
    }
  }

  record Slow(ChildFixture fixture) {
    void slow() {
      fixture.events.add("call begins");
      fixture.awaitReleaseUninterruptibly();
      fixture.events.add("call ends");
    }
  }
}
