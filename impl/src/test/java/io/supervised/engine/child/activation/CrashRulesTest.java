package io.supervised.engine.child.activation;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Concurrent;
import io.supervised.NotExecutedException;
import io.supervised.Restart;
import io.supervised.Run;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.child.bean.RebalanceRule;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import jakarta.validation.ConstraintViolationException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which exceptions crash a child, and the effects of a crash. */
@Tag("proves:crashes")
class CrashRulesTest {

  private static final BeanPolicy KEEPS_ON_BAD_ARGUMENTS = new BeanPolicy(
      Restart.PERMANENT,
      BeanPolicy.DEFAULT.limit(),
      Optional.empty(),
      Set.of(IllegalArgumentException.class),
      Optional.empty(),
      RebalanceRule.WHEN_IDLE,
      Optional.empty(),
      NodeLabels.NONE);

  @ParameterizedTest
  @ValueSource(strings = {"unchecked", "error", "overflow", "unprintable"})
  void an_unchecked_exception_reaches_the_caller_and_then_crashes_the_child(String method)
      throws Exception {
    try (ChildFixture fixture = ChildFixture.of(Throwing.class, itself -> new Throwing())) {
      fixture.start();
      LiveChild child = fixture.running();
      child.calls().performNow(fixture.call("call", Throwing.class.getDeclaredMethod(method)));
      assertThat(child.isActive()).isFalse();
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).endsWith("destroyed", "crashed"));
      assertThat(fixture.events.get(1)).startsWith("call: ");
      Throwable cause = Objects.requireNonNull(fixture.cause);
      assertThat(Thrown.text(cause)).contains(cause.getClass().getName());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"checked", "kept", "alsoKept", "ofACall", "later", "invalid"})
  void checked_validation_keep_on_and_call_exceptions_and_failed_stages_do_not_crash_the_child(
      String method) throws Exception {
    try (ChildFixture fixture =
        ChildFixture.of(Throwing.class, itself -> new Throwing(), KEEPS_ON_BAD_ARGUMENTS)) {
      fixture.start();
      LiveChild child = fixture.running();
      child.calls().performNow(fixture.call("call", Throwing.class.getDeclaredMethod(method)));
      child.calls().performNow(fixture.call("next", Throwing.class.getDeclaredMethod("well")));
      assertThat(fixture.events).hasSize(3).endsWith("next: well");
      assertThat(child.isActive()).isTrue();
    }
  }

  @Test
  void the_reported_reason_is_the_root_cause_and_cyclic_causes_are_tolerated() {
    Exception refused = new IOException("connection refused");
    Exception wrapper = new IllegalStateException("unable to invoke", refused);
    assertThat(Thrown.text(wrapper)).isEqualTo("java.io.IOException: connection refused");
    refused.initCause(wrapper);
    assertThat(Thrown.text(wrapper)).contains("unable to invoke");
  }

  @Test
  void an_exception_propagated_from_another_child_does_not_crash_the_child() throws Exception {
    try (ChildFixture fixture = ChildFixture.of(Caller.class, Caller::new)) {
      fixture.start();
      LiveChild child = fixture.running();
      child
          .calls()
          .performNow(
              inChain(fixture, fixture.call("passes", Caller.class.getDeclaredMethod("passes"))));
      assertThat(child.isActive()).isTrue();
      child
          .calls()
          .performNow(inChain(fixture, fixture.call("own", Caller.class.getDeclaredMethod("own"))));
      fixture.awaitEvents(
          "started",
          "passes: IllegalStateException",
          "own: IllegalStateException",
          "destroyed",
          "crashed");
    }
  }

  /** Runs a call within a call chain, as the engine does. */
  private static Delivery inChain(ChildFixture fixture, Delivery call) {
    return new Delivery() {
      @Override
      public void perform(Instance instance) {
        CallChains.Link before = fixture.chains().enter(List.of(), "child");
        try {
          call.perform(instance);
        } finally {
          fixture.chains().leave(before);
        }
      }

      @Override
      public void refuse(Refusal reason) {
        throw new AssertionError(reason);
      }
    };
  }

  @Test
  void queued_calls_do_not_run_on_a_crashed_instance() throws Exception {
    try (ChildFixture fixture = ChildFixture.of(Slow.class, Slow::new)) {
      fixture.start();
      LiveChild child = fixture.running();
      child.calls().enqueue(fixture.call("first", Slow.class.getDeclaredMethod("crash")));
      await().atMost(SOON).untilAsserted(() -> assertThat(fixture.events).contains("begun"));
      child.calls().enqueue(fixture.call("second", Slow.class.getDeclaredMethod("crash")));
      fixture.release.countDown();
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).endsWith("destroyed", "crashed"));
      assertThat(fixture.events).contains("second: NOT_HERE").containsOnlyOnce("begun");
    }
  }

  @Test
  void a_stop_after_a_crash_is_reported_as_a_crash() throws Exception {
    try (ChildFixture fixture = ChildFixture.of(Slow.class, Slow::new)) {
      fixture.start();
      LiveChild child = fixture.running();
      child.calls().enqueue(fixture.call("long", Slow.class.getDeclaredMethod("hold")));
      await().atMost(SOON).untilAsserted(() -> assertThat(fixture.events).contains("waiting"));
      child.calls().performNow(fixture.call("crash", Slow.class.getDeclaredMethod("crashBeside")));
      fixture.stop();
      fixture.release.countDown();
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).endsWith("destroyed", "crashed"));
    }
  }

  @Test
  void an_error_of_the_work_loop_is_a_crash() {
    try (ChildFixture fixture = ChildFixture.of(Broken.class, itself -> new Broken())) {
      fixture.start();
      fixture.awaitEvents("started", "destroyed", "crashed");
      assertThat(fixture.cause).isInstanceOf(StackOverflowError.class);
    }
  }

  @Test
  void a_crash_stops_the_work_loop() throws Exception {
    try (ChildFixture fixture = ChildFixture.of(Looping.class, Looping::new)) {
      fixture.start();
      fixture
          .running()
          .calls()
          .performNow(fixture.call("call", Looping.class.getDeclaredMethod("crash")));
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(fixture.events).endsWith("destroyed", "crashed"));
      assertThat(fixture.events).contains("call: IllegalStateException", "interrupted");
    }
  }

  static class Throwing {

    String well() {
      return "well";
    }

    void unchecked() {
      throw new IllegalStateException("sick");
    }

    void error() {
      throw new AssertionError("sick");
    }

    @SuppressWarnings("InfiniteRecursion") // overflows the stack on purpose
    void overflow() {
      overflow();
    }

    void unprintable() {
      throw new Unprintable();
    }

    void checked() throws IOException {
      throw new IOException("not sick");
    }

    void kept() {
      throw new IllegalArgumentException("not mine");
    }

    void alsoKept() {
      throw new NumberFormatException("a kind of it");
    }

    void invalid() {
      throw new ConstraintViolationException("must not be blank", Set.of()) {
        private static final long serialVersionUID = 1L;
      };
    }

    void ofACall() {
      throw new NotExecutedException("somebody else");
    }

    CompletionStage<String> later() {
      return CompletableFuture.failedFuture(
          new CompletionException(new IllegalStateException("later")));
    }
  }

  static class Unprintable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    @Override
    public String getMessage() {
      throw new IllegalStateException("not even that");
    }

    @Override
    public String toString() {
      throw new IllegalStateException("not even that");
    }
  }

  record Caller(ChildFixture fixture) {

    void passes() {
      IllegalStateException theirs = new IllegalStateException("theirs");
      fixture.chains().markPropagating(theirs);
      throw theirs;
    }

    void own() {
      fixture.chains().markPropagating(new IllegalStateException("theirs"));
      throw new IllegalStateException("ours");
    }
  }

  record Slow(ChildFixture fixture) {

    void hold() {
      fixture.events.add("waiting");
      fixture.awaitReleaseUninterruptibly();
    }

    @Concurrent
    @SuppressWarnings("DoNotCallSuggester") // called by reflection
    void crashBeside() {
      throw new IllegalStateException("sick");
    }

    void crash() {
      fixture.events.add("begun");
      fixture.awaitReleaseUninterruptibly();
      throw new IllegalStateException("sick");
    }
  }

  static class Broken {
    @Run
    @SuppressWarnings("InfiniteRecursion") // overflows the stack on purpose
    void overflow() {
      overflow();
    }
  }

  record Looping(ChildFixture fixture) {

    @Run
    void loop() {
      try {
        fixture.release.await();
      } catch (InterruptedException stop) {
        fixture.events.add("interrupted");
      }
    }

    @SuppressWarnings("DoNotCallSuggester") // called by reflection
    void crash() {
      throw new IllegalStateException("sick");
    }
  }
}
