package io.supervised.engine.node.event;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import io.supervised.ClusterNode;
import io.supervised.Token;
import io.supervised.engine.node.event.SupervisorEvent.ChildStarted;
import io.supervised.engine.node.event.SupervisorEvent.NodeDown;
import io.supervised.engine.node.event.SupervisorEvent.NodeUp;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes.RecordingListener;
import io.supervised.event.ChildEvent;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proves:observers")
class EventDispatcherTest {

  private static final ClusterNode NODE = new ClusterNode("a", new UUID(0, 1));
  private static final ChildEvent CHILD =
      new ChildEvent("x", "bean", NODE, new Token(1, "p", 1, 0));

  private final LogCapture log = new LogCapture();
  private final RecordingListener recorder = new RecordingListener();
  private final AtomicLong now = new AtomicLong();
  private final EventDispatcher dispatcher = new EventDispatcher(
      recorder, "events-test", EventDispatcherTest.class.getClassLoader(), now::get);

  @AfterEach
  void close() {
    log.close();
  }

  @Test
  void an_observer_that_throws_does_not_prevent_later_events() {
    dispatcher.postNodeTask(listener -> {
      throw new IllegalStateException("from an observer");
    });
    dispatcher.postNodeEvent(new NodeUp(NODE));
    dispatcher.close();
    assertThat(recorder.entries()).containsExactly("up a");
  }

  @Test
  void only_node_events_are_held_until_the_start_has_succeeded() {
    dispatcher.hold();
    dispatcher.postNodeEvent(new NodeUp(NODE));
    dispatcher.postChildEvent(new ChildStarted(CHILD));
    dispatcher.release();
    dispatcher.close();
    assertThat(recorder.entries()).containsExactly("started x", "up a");
  }

  @Test
  void held_events_are_not_delivered_after_a_failed_start() {
    dispatcher.hold();
    dispatcher.postNodeEvent(new NodeUp(NODE));
    dispatcher.close();
    assertThat(recorder.entries()).isEmpty();
  }

  @Test
  void a_blocked_observer_loses_excess_child_events_but_not_node_events() {
    CountDownLatch blocked = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    dispatcher.postNodeTask(listener -> {
      blocked.countDown();
      awaitQuietly(release);
    });
    awaitQuietly(blocked);
    for (int event = 0; event < EventDispatcher.MAX_QUEUED + 100; event++) {
      dispatcher.postChildEvent(new ChildStarted(CHILD));
    }
    dispatcher.postNodeEvent(new NodeDown(NODE, DepartureKind.LEFT));
    release.countDown();
    await().atMost(SOON).untilAsserted(() -> assertThat(recorder.entries()).endsWith("down a"));
    assertThat(recorder.entries()).hasSize(EventDispatcher.MAX_QUEUED + 1);
    dispatcher.close();
  }

  @Test
  void a_blocked_observer_is_logged_once_with_its_stack_trace() {
    CountDownLatch blocked = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    dispatcher.postNodeTask(listener -> {
      blocked.countDown();
      awaitQuietly(release);
    });
    awaitQuietly(blocked);
    dispatcher.postNodeEvent(new NodeUp(NODE));
    now.set(EventDispatcher.BLOCKED_THRESHOLD.toNanos() - 1);
    dispatcher.checkBlocked();
    assertThat(log.with("SUPV00053")).isEmpty();
    now.set(EventDispatcher.BLOCKED_THRESHOLD.toNanos());
    dispatcher.checkBlocked();
    dispatcher.checkBlocked();
    assertThat(log.with("SUPV00053"))
        .singleElement(as(STRING))
        .contains("WARN", "10s", "1 events", EventDispatcherTest.class.getName() + ".");
    release.countDown();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(recorder.entries()).containsExactly("up a"));
    now.addAndGet(EventDispatcher.BLOCKED_THRESHOLD.toNanos());
    dispatcher.checkBlocked();
    assertThat(log.with("SUPV00053")).hasSize(1);
    dispatcher.close();
  }

  @Test
  void node_events_are_dropped_at_a_higher_limit() {
    CountDownLatch blocked = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    dispatcher.postNodeTask(listener -> {
      blocked.countDown();
      awaitQuietly(release);
    });
    awaitQuietly(blocked);
    for (int event = 0; event < EventDispatcher.MAX_QUEUED_WITH_NODE_EVENTS + 100; event++) {
      dispatcher.postNodeEvent(new NodeUp(NODE));
    }
    assertThat(log.with("SUPV00054")).hasSize(1);
    release.countDown();
    dispatcher.postNodeEvent(new NodeDown(NODE, DepartureKind.LEFT));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(recorder.entries())
            .hasSizeGreaterThanOrEqualTo(EventDispatcher.MAX_QUEUED_WITH_NODE_EVENTS));
    dispatcher.close();
  }

  @Test
  void an_observer_that_never_returns_does_not_block_shutdown() {
    CountDownLatch never = new CountDownLatch(1);
    dispatcher.postNodeTask(listener -> awaitQuietly(never));
    dispatcher.postNodeEvent(new NodeUp(NODE));
    dispatcher.close();
    assertThat(recorder.entries()).isEmpty();
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }
}
