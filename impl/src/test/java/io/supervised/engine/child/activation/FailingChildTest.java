package io.supervised.engine.child.activation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Run;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a child ends in time if it fails or hangs in its start, work loop or stop. */
@Tag("proves:slow-stop")
class FailingChildTest {

  @Test
  void a_failed_start_is_a_crash_of_a_child_that_was_never_active() {
    try (ChildFixture fixture = new ChildFixture(Looping.class, context -> {
      throw new IllegalStateException("no");
    })) {
      fixture.start();
      fixture.awaitEvents("crashed, never active");
    }
  }

  @Test
  void a_constructor_that_hangs_is_abandoned_in_time() {
    CompletableFuture<ChildFixture> itself = new CompletableFuture<>();
    try (ChildFixture fixture = new ChildFixture(Looping.class, context -> {
      itself.join().awaitReleaseUninterruptibly();
      return ChildFixture.instanceWithDestroy(() -> {});
    })) {
      itself.complete(fixture);
      fixture.start();
      fixture.stop();
      fixture.awaitEvents("ended as asked, never active");
    }
  }

  @Test
  void a_work_loop_that_ignores_its_interrupt_is_abandoned_in_time() {
    try (ChildFixture fixture = ChildFixture.of(Uninterruptible.class, Uninterruptible::new)) {
      fixture.start();
      fixture.running();
      fixture.stop();
      fixture.awaitEvents("started", "destroyed", "ended as asked");
    }
  }

  @Test
  void an_exception_in_destroy_does_not_prevent_the_stop() {
    try (ChildFixture fixture = new ChildFixture(
        Object.class,
        context -> ChildFixture.instanceWithDestroy(() -> {
          throw new IllegalStateException("no");
        }))) {
      fixture.start();
      fixture.running();
      fixture.stop();
      fixture.awaitEvents("started", "ended as asked");
    }
  }

  @Test
  void a_destroy_that_hangs_after_a_crash_is_abandoned_in_time() {
    CompletableFuture<ChildFixture> itself = new CompletableFuture<>();
    try (ChildFixture fixture = new ChildFixture(
        Looping.class,
        context ->
            ChildFixture.instanceWithDestroy(() -> itself.join().awaitReleaseUninterruptibly()))) {
      itself.complete(fixture);
      fixture.start();
      fixture.awaitEvents("started", "crashed");
    }
  }

  @Test
  void a_work_loop_without_a_thread_ends_the_child_without_a_crash() {
    try (ChildFixture fixture = ChildFixture.of(Looping.class, itself -> new Looping())) {
      fixture.failLoopThreads.set(true);
      fixture.start();
      fixture.awaitEvents("started", "destroyed", "not tried");
    }
  }

  @Test
  void a_start_without_a_thread_fails_immediately_and_registers_no_child() {
    ChildFixture fixture =
        new ChildFixture(Looping.class, context -> ChildFixture.instanceWithDestroy(() -> {}));
    fixture.close();
    assertThatThrownBy(fixture::start).isInstanceOf(RejectedExecutionException.class);
    assertThat(fixture.maxStopTimeout(Duration.ZERO))
        .isEqualTo(Duration.ZERO); // the host has no child
  }

  static class Looping {
    @Run
    void loop() {}
  }

  record Uninterruptible(ChildFixture fixture) {
    @Run
    void loop() {
      fixture.awaitReleaseUninterruptibly();
    }
  }
}
