package hello.retries;

import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;

/** The loyalty points of one customer, who starts with 100. */
@SupervisedEntity
public class Points {

  public static class NotEnough extends Exception {
    private static final long serialVersionUID = 1;
  }

  @Keep
  private int balance = 100;

  public void spend(@IdempotencyKey String requestId, int points) throws NotEnough {
    if (points <= 0) {
      throw new IllegalArgumentException("The points must be positive");
    } else if (points > balance) {
      throw new NotEnough();
    }
    balance -= points;
  }

  @ReadOnly
  public int balance() {
    return balance;
  }
}
