package io.supervised.engine.child.timer;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.child.activation.ChildFixture;
import io.supervised.engine.child.activation.ManualScheduler;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the delivery of observed events to a child. */
@Tag("proves:observers")
class ChildEventQueueTest {

  private final ManualScheduler time = new ManualScheduler();
  private final CountDownLatch mayStart = new CountDownLatch(1);
  private final List<String> received = new CopyOnWriteArrayList<>();

  @Test
  void events_during_the_start_are_delivered_in_order_once_the_child_is_active() throws Exception {
    Method hear = EventObserver.class.getDeclaredMethod("hear", String.class);
    hear.setAccessible(true);
    InstanceFactory factory = InstanceFactory.of(() -> new EventObserver(mayStart, received));
    try (ChildFixture fixture =
        new ChildFixture(SupervisedBean.of("bean", EventObserver.class, factory), Map.of(), time)) {
      fixture.start();
      fixture.dispatchEvent(hear, "first");
      time.advance(Duration.ofMillis(5));
      fixture.dispatchEvent(hear, "second");
      time.advance(Duration.ofMillis(2));
      fixture.dispatchEvent(hear, "third");
      mayStart.countDown();
      fixture.running();
      await().atMost(SOON).until(() -> {
        time.advance(Duration.ofMillis(1));
        return received.size() == 3;
      });
    }
    assertThat(received).containsExactly("first", "second", "third");
  }

  /** Blocks in its constructor until it may start. */
  static final class EventObserver {

    private final List<String> received;

    EventObserver(CountDownLatch mayStart, List<String> received) {
      this.received = received;
      try {
        mayStart.await();
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
      }
    }

    void hear(String event) {
      received.add(event);
    }
  }
}
