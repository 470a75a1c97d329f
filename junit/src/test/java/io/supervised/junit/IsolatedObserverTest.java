package io.supervised.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.DeliveryPolicy;
import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.event.Durable;
import io.supervised.event.EventDelivery;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("proves:durable-events")
@SupervisedCluster(
    discovery = false,
    beans = {IsolatedObserverTest.Catalog.class, IsolatedObserverTest.Indexer.class},
    settings = "supervised.segments=16")
class IsolatedObserverTest {

  private static final List<String> EVENTS = new CopyOnWriteArrayList<>();

  record Changed() {}

  @Supervised
  @DeliveryPolicy(maxAttempts = 1)
  static class Catalog {
    @Inject
    @Durable
    Event<Changed> changed;

    @Keep
    private int version;

    int change() {
      changed.fire(new Changed());
      return ++version;
    }
  }

  @ApplicationScoped
  static class Indexer {
    void index(@Observes @Durable Changed event, EventDelivery delivery)
        throws InterruptedException {
      EVENTS.add("attempt " + delivery.attempt());
      try {
        new CountDownLatch(EVENTS.size() == 1 ? 1 : 0).await();
      } finally {
        EVENTS.add("end");
      }
    }
  }

  @Test
  void an_observer_on_a_node_that_is_cut_off_ends_before_its_repetition(TestCluster cluster) {
    TestNode host = cluster.nodeOf("catalog");
    host.get(Catalog.class).change();
    await().atMost(TimeLapse.PATIENCE).until(() -> EVENTS.size() == 1);

    host.cutOff();

    await().atMost(TimeLapse.PATIENCE).until(() -> EVENTS.size() >= 3);
    assertThat(EVENTS).startsWith("attempt 1", "end", "attempt 1");
  }
}
