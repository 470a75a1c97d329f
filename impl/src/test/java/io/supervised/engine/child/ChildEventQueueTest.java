package io.supervised.engine.child;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.bean.InstanceFactory;
import io.supervised.engine.bean.SupervisedBean;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a child hears of the events that it observes. */
@Tag("proves:observers")
class ChildEventQueueTest {

  private final HandClock time = new HandClock();
  private final CountDownLatch mayStart = new CountDownLatch(1);
  private final List<String> heard = new CopyOnWriteArrayList<>();

  @Test
  void what_happens_while_it_starts_comes_in_order_once_it_is_active() throws Exception {
    Method hear = Listening.class.getDeclaredMethod("hear", String.class);
    hear.setAccessible(true);
    InstanceFactory factory = InstanceFactory.of(() -> new Listening(mayStart, heard));
    try (ChildLab lab =
        new ChildLab(SupervisedBean.of("bean", Listening.class, factory), Map.of(), time)) {
      lab.start();
      lab.tell(hear, "first");
      time.advance(Duration.ofMillis(5));
      lab.tell(hear, "second");
      time.advance(Duration.ofMillis(2));
      lab.tell(hear, "third");
      mayStart.countDown();
      lab.running();
      await().atMost(SOON).until(() -> {
        time.advance(Duration.ofMillis(1));
        return heard.size() == 3;
      });
    }
    assertThat(heard).containsExactly("first", "second", "third");
  }

  /** Takes its time to start. */
  static final class Listening {

    private final List<String> heard;

    Listening(CountDownLatch mayStart, List<String> heard) {
      this.heard = heard;
      try {
        mayStart.await();
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
      }
    }

    void hear(String event) {
      heard.add(event);
    }
  }
}
