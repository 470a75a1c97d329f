package io.supervised.engine.child.activation;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests queued calls when another call crashes their child. */
@Tag("proves:crashes")
class WaitingCallsTest {

  @Test
  void calls_queued_behind_a_crashing_call_run_in_order_on_the_next_instance() throws Exception {
    try (ChildFixture fixture = crashed()) {
      fixture.callee().enqueue(transferableCall(fixture, "third"));
      fixture.start();
      await().atMost(SOON).untilAsserted(() -> assertThat(fixture.events).hasSize(8));
      assertThat(fixture.events)
          .containsSubsequence("crashed", "started", "first: 1", "second: 2", "third: 3");
      assertThat(fixture.callee()).isSameAs(fixture.running().calls());
    }
  }

  @Test
  void waiting_calls_are_refused_if_the_child_does_not_restart_on_this_node() throws Exception {
    try (ChildFixture fixture = crashed()) {
      fixture.refuseWaitingCalls();
      assertThat(fixture.events).endsWith("first: NOT_HERE", "second: NOT_HERE");
    }
  }

  @Test
  void waiting_calls_are_refused_after_a_timeout() throws Exception {
    try (ChildFixture fixture = crashed()) {
      await()
          .atMost(SOON)
          .untilAsserted(
              () -> assertThat(fixture.events).endsWith("first: NOT_HERE", "second: NOT_HERE"));
    }
  }

  /** A child that a call has crashed while two other calls were queued. */
  private static ChildFixture crashed() throws Exception {
    ChildFixture fixture = ChildFixture.of(Parser.class, Parser::new);
    fixture.start();
    fixture.begin("fail");
    LiveChild child = fixture.running();
    child.calls().enqueue(transferableCall(fixture, "first"));
    child.calls().enqueue(transferableCall(fixture, "second"));
    fixture.release.countDown();
    fixture.awaitEvents("started", "fail: NumberFormatException", "destroyed", "crashed");
    return fixture;
  }

  /** A call that can also run on the next instance. */
  private static Delivery transferableCall(ChildFixture fixture, String name) throws Exception {
    Delivery call = fixture.call(name, Parser.class.getDeclaredMethod("count"));
    return new Delivery() {
      @Override
      public boolean canRunOnNextInstance() {
        return true;
      }

      @Override
      public void perform(Instance instance) {
        call.perform(instance);
      }

      @Override
      public void refuse(Refusal reason) {
        call.refuse(reason);
      }
    };
  }

  static final class Parser {

    private final ChildFixture fixture;
    private int calls;

    Parser(ChildFixture fixture) {
      this.fixture = fixture;
    }

    int count() {
      return ++calls;
    }

    int fail() {
      fixture.awaitReleaseUninterruptibly();
      return Integer.parseInt("twelve");
    }
  }
}
