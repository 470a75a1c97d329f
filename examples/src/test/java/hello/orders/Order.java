package hello.orders;

import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;

@SupervisedEntity
@DeliveryPolicy(keyRetention = "365d")
public class Order {

  public enum State {
    PLACED,
    PAID,
    SHIPPED,
    CANCELLED
  }

  public enum Trigger {
    PAY,
    SHIP,
    CANCEL
  }

  public static class Refused extends Exception {
    private static final long serialVersionUID = 1;

    public Refused(String message) {
      super(message);
    }
  }

  public record Timeout() {}

  private static final Map<State, Map<Trigger, State>> TRANSITIONS = Map.of(
      State.PLACED, Map.of(Trigger.PAY, State.PAID, Trigger.CANCEL, State.CANCELLED),
      State.PAID, Map.of(Trigger.SHIP, State.SHIPPED));

  @Inject
  ChildContext self;

  @Inject
  Entities<Order> orders;

  @Keep
  private State state;

  /** Creates the order. A repeated call changes nothing. */
  @Creates
  public void place() {
    if (state == null) {
      enter(State.PLACED);
    }
  }

  /** Makes a transition once for each key, and returns the state to which it has led. */
  public State fire(@IdempotencyKey String key, Trigger trigger) throws Refused {
    State next = TRANSITIONS.getOrDefault(state, Map.of()).get(trigger);
    if (next == null) {
      throw new Refused("An order that is " + state + " does not accept " + trigger);
    }
    enter(next);
    return state;
  }

  @ReadOnly
  public State state() {
    return state;
  }

  private void enter(State next) {
    state = next;
    switch (next) { // a reminder replaces the one that has its name
      case PLACED -> self.remind("timeout", Duration.ofMinutes(30), new Timeout());
      case PAID -> self.cancelReminder("timeout");
      case SHIPPED, CANCELLED -> self.remind("timeout", Duration.ofDays(90), new Timeout());
    }
  }

  @Receive
  void timeOut(Timeout timeout) {
    if (state == State.PLACED) {
      enter(State.CANCELLED);
    } else if (!TRANSITIONS.containsKey(state)) {
      orders.delete(self.id());
    }
  }
}
