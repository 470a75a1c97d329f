package hello.orders;

import io.supervised.Entities;
import io.supervised.NoSuchChildException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

@ApplicationScoped
public class Orders {

  @Inject
  Entities<Order> orders;

  public void place(UUID id) {
    orders.get(id).place();
  }

  /** Returns the state after the transition, or nothing for an unknown order. */
  public Optional<Order.State> fire(UUID id, String key, Order.Trigger trigger)
      throws Order.Refused {
    Objects.requireNonNull(key, "A call without a key would not be safe to repeat");
    try {
      return Optional.of(orders.get(id).fire(key, trigger));
    } catch (NoSuchChildException unknown) {
      return Optional.empty();
    }
  }
}
