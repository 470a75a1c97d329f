package hello.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import hello.orders.Order.Refused;
import hello.orders.Order.State;
import hello.orders.Order.Trigger;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {Order.class, Orders.class})
class OrdersTest {

  private static final UUID ID = new UUID(0, 7);

  @Test
  void an_order_is_shipped_once_although_its_node_is_killed(TestCluster cluster) throws Refused {
    Orders before = cluster.node(0).get(Orders.class);
    before.place(ID);
    assertEquals(Optional.of(State.PAID), before.fire(ID, "payment-1", Trigger.PAY));
    TestNode host = cluster.nodeOf("order/" + ID);
    TestNode survivor = cluster.another(host);

    host.kill();
    Orders orders = survivor.get(Orders.class);
    orders.place(ID); // a repetition
    cluster.elapse(Duration.ofDays(2));
    assertEquals(Optional.of(State.PAID), stateOn(survivor));
    assertEquals(Optional.of(State.PAID), orders.fire(ID, "payment-1", Trigger.PAY));
    assertThrows(Refused.class, () -> orders.fire(ID, "payment-2", Trigger.PAY));
    assertEquals(Optional.of(State.SHIPPED), orders.fire(ID, "parcel-1", Trigger.SHIP));
    assertThrows(Refused.class, () -> orders.fire(ID, "parcel-2", Trigger.SHIP));
  }

  @Test
  void an_unpaid_order_times_out_on_another_node_and_is_finally_deleted(TestCluster cluster) {
    cluster.node(0).get(Orders.class).place(ID);
    TestNode host = cluster.nodeOf("order/" + ID);
    TestNode survivor = cluster.another(host);

    host.kill();
    cluster.elapse(Duration.ofMinutes(31));
    assertEquals(Optional.of(State.CANCELLED), stateOn(survivor));
    assertThrows(Refused.class, () -> survivor.get(Orders.class).fire(ID, "late", Trigger.PAY));

    cluster.elapse(Duration.ofDays(90));
    assertEquals(Optional.empty(), stateOn(survivor));
  }

  @Test
  void a_trigger_creates_no_order(TestCluster cluster) throws Refused {
    Orders orders = cluster.node(0).get(Orders.class);
    assertEquals(Optional.empty(), orders.fire(ID, "payment-1", Trigger.PAY));
    assertEquals(Optional.empty(), stateOn(cluster.node(0)));
  }

  private static Optional<State> stateOn(TestNode node) {
    return node.supervisor().entities(Order.class).ifExists(ID).map(Order::state);
  }
}
