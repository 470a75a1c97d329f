package io.supervised.comparison;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import jakarta.enterprise.inject.se.SeContainer;
import java.util.BitSet;
import java.util.concurrent.CompletionStage;

/** An entity for each order, which its first call creates. */
final class SupervisedLives implements Contender {
  private final SeContainer container =
      SupervisedContender.container(OrderEntity.class, SupervisedContender.Database.class);
  private final Supervisor supervisor = container.select(Supervisor.class).get();
  private final Entities<OrderEntity> orders = supervisor.entities(OrderEntity.class);

  @SupervisedEntity(name = "order")
  public static class OrderEntity {
    @Keep
    private Order order = Order.sample();

    public long pay(int cents) {
      order = order.pay(cents);
      return order.paid();
    }
  }

  @Override
  public void join(int node, int size) throws Exception {
    Waiting.until(
        "a cluster of " + size, () -> supervisor.nodes().size() == size && supervisor.hasQuorum());
  }

  @Override
  public long live(int number) {
    String id = Integer.toString(number);
    OrderEntity order = orders.get(id);
    order.pay(0);
    order.pay(1);
    long paid = order.pay(1);
    return orders.delete(id) ? paid : 0;
  }

  @Override
  public void create(int from, int to) {
    throw new UnsupportedOperationException("each life creates its order");
  }

  @Override
  public CompletionStage<Long> add(int counter, int amount) {
    return orders.child(counter).callAsync(order -> order.pay(amount));
  }

  @Override
  public BitSet here() {
    throw new UnsupportedOperationException("orders are not located");
  }

  @Override
  public void leave() {
    container.close();
  }
}
