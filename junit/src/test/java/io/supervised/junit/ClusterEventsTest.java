package io.supervised.junit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.event.ClusterWide;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The nodes of the kit exchange cluster-wide events. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {
      ClusterEventsTest.Order.class,
      ClusterEventsTest.Dashboard.class,
      ClusterEventsTest.Bookkeeping.class
    })
class ClusterEventsTest {

  private static final int HOPS = 8;

  record OrderPaid(String id) {}

  record Debited(String id, int hopsLeft) {}

  @SupervisedEntity
  static class Order {

    @Inject
    @ClusterWide
    Event<OrderPaid> paid;

    @Inject
    @ClusterWide
    Event<Debited> debited;

    @Inject
    ChildContext self;

    @Keep
    boolean isPaid;

    @Keep
    int confirmations;

    @Keep
    int confirmationsAtTimeout = -1;

    void place() {
      self.remind("debit", Duration.ofMinutes(1), "debit");
      self.remind("timeout", Duration.ofMinutes(5), "timeout");
    }

    @Receive
    void on(String reminder) {
      if (reminder.equals("debit")) {
        debited.fire(new Debited(self.id(), HOPS));
      } else {
        confirmationsAtTimeout = confirmations;
      }
    }

    void confirm() {
      confirmations++;
    }

    int confirmationsAtTimeout() {
      return confirmationsAtTimeout;
    }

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
      return events.poll(SOON.toSeconds(), SECONDS);
    }
  }

  /** Passes each event on to both nodes, so that the work consists of events alone until its last step. */
  @ApplicationScoped
  static class Bookkeeping {

    @Inject
    Entities<Order> orders;

    @Inject
    @ClusterWide
    Event<Debited> debited;

    void on(@Observes @ClusterWide Debited event) {
      if (event.hopsLeft() > 1) {
        debited.fire(new Debited(event.id(), event.hopsLeft() - 1));
      } else {
        orders.get(event.id()).confirm();
      }
    }
  }

  @Test
  void the_clock_waits_for_the_observers_of_all_nodes(TestCluster cluster) {
    Order order = cluster.node(0).supervisor().entities(Order.class).get("timed");
    order.place();

    cluster.elapse(Duration.ofMinutes(6));

    assertThat(order.confirmationsAtTimeout()).isEqualTo(1 << HOPS);
  }

  @Test
  void the_event_of_an_entity_reaches_every_node(TestCluster cluster) throws InterruptedException {
    cluster.nodes().get(0).supervisor().entities(Order.class).get("42").pay();

    for (TestNode node : cluster.nodes()) {
      assertThat(node.get(Dashboard.class).next()).isEqualTo(new OrderPaid("42"));
    }
  }
}
