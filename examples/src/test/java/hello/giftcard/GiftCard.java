package hello.giftcard;

import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;

@SupervisedEntity
public class GiftCard {

  @Keep
  private long value;

  @Keep
  private long spent;

  /** Issues the card. Repeating the call with the same value changes nothing. */
  public void issue(long cents) {
    if (value != 0 && value != cents) {
      throw new IllegalStateException("The card was issued with another value");
    }
    value = cents;
  }

  /** Pays for an order once, however often the call is repeated, and returns the new balance. */
  public long redeem(@IdempotencyKey String order, long cents) {
    if (cents <= 0 || cents > balance()) {
      throw new IllegalArgumentException("The card cannot pay " + cents + " cents");
    }
    spent += cents;
    return balance();
  }

  @ReadOnly
  public long balance() {
    return value - spent;
  }
}
