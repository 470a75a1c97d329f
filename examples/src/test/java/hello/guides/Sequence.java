package hello.guides;

import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Pipelined;
import io.supervised.Supervised;

@Pipelined
@Supervised(durability = Durability.EACH_CALL)
public class Sequence {
  @Keep
  private long last;

  public long next() {
    return ++last;
  } // the reply still waits for its write
}
