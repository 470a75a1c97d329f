package hello.endpoint;

import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.Supervised;

@Supervised
public class TicketNumbers {

  @Keep
  private long last;

  public long draw(@IdempotencyKey String requestId) {
    return ++last;
  }
}
