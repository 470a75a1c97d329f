package io.supervised.junit;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildContext;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.event.ClusterWide;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The nodes of the kit exchange cluster-wide events. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {ClusterEventsTest.Order.class, ClusterEventsTest.Dashboard.class},
    settings = "supervised.call.deadline=1m")
class ClusterEventsTest {

  record OrderPaid(String id) {}

  @SupervisedEntity
  static class Order {

    @Inject
    @ClusterWide
    Event<OrderPaid> paid;

    @Inject
    ChildContext self;

    @Keep
    boolean isPaid;

    void pay() {
      isPaid = true;
      paid.fire(new OrderPaid(self.id()));
    }
  }

  @ApplicationScoped
  static class Dashboard {

    private final BlockingQueue<OrderPaid> events = new LinkedBlockingQueue<>();

    void push(@Observes @ClusterWide OrderPaid event) {
      events.add(event);
    }

    OrderPaid next() throws InterruptedException {
      return events.poll(1, MINUTES);
    }
  }

  @Test
  void the_event_of_an_entity_reaches_every_node(TestCluster cluster) throws InterruptedException {
    cluster.nodes().get(0).supervisor().entities(Order.class).get("42").pay();

    for (TestNode node : cluster.nodes()) {
      assertThat(node.get(Dashboard.class).next()).isEqualTo(new OrderPaid("42"));
    }
  }
}
