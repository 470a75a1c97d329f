package $package;

import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;

/** An account. The cluster runs one instance for each id, and one call to it at a time. */
@SupervisedEntity
public class Account {

  @Keep
  @Indexed
  private long balance;

  /** Adds an amount, which is negative for a withdrawal, and returns the new balance. */
  public long book(long amount) {
    balance = Math.addExact(balance, amount);
    if (balance < 0) {
      throw new OverdrawnException(); // rolls the balance back
    }
    return balance;
  }

  @ReadOnly
  public long balance() {
    return balance;
  }
}
