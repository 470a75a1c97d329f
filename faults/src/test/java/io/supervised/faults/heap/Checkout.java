package io.supervised.faults.heap;

import io.supervised.Entities;
import io.supervised.SupervisedEntity;
import io.supervised.faults.heap.Payments.Order;
import io.supervised.workflow.Retry;
import io.supervised.workflow.Signal;
import io.supervised.workflow.Steps;
import io.supervised.workflow.Workflow;
import io.supervised.workflow.WorkflowFailure;
import jakarta.inject.Inject;
import java.time.Duration;

/** The example of the workflow guide, as it is printed there. */
@SupervisedEntity(expireAfter = "30d")
public class Checkout extends Workflow<Order, String> {
  public static final Signal<Boolean> APPROVED = new Signal<>("approved", Boolean.class);
  public static final Signal<String> SHIPPED = new Signal<>("shipped", String.class);

  @Inject
  Entities<Stock> stocks;

  @Inject
  Payments payments;

  @Override
  protected String run(Steps steps, Order order) {
    steps.unit("reserve", () -> stocks.get(order.item()).add(-1));
    steps.onFailure(() -> steps.unit("release", () -> stocks.get(order.item()).add(1)));

    if (order.cents() > 100_000
        && !steps.await("approval", APPROVED, Duration.ofDays(1)).orElse(false)) {
      throw new WorkflowFailure("not approved");
    }

    // Registered first, because a charge that times out may have succeeded.
    steps.onFailure(() -> steps.run("refund", key -> payments.refundIfCharged(key, order)));
    steps.call("charge", Retry.DEFAULT, key -> payments.charge(key, order));

    return steps
        .await("shipment", SHIPPED, Duration.ofDays(3))
        .orElseThrow(() -> new WorkflowFailure("not shipped"));
  }
}
