package hello.endpoint;

import io.supervised.Durability;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.Supervised;

@Supervised(durability = Durability.EACH_CALL)
public class TicketNumbers {

  @Keep
  private long last;

  public long draw(@IdempotencyKey String requestId) {
    return ++last;
  }
}
