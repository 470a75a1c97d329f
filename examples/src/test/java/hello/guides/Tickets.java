package hello.guides;

import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.spi.Coordination;

@Coordination
@Supervised
public class Tickets {
  @Keep
  private long last;

  public long draw() {
    return ++last;
  }
}
