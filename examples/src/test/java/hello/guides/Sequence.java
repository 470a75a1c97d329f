package hello.guides;

import io.supervised.Keep;
import io.supervised.Pipelined;
import io.supervised.Supervised;

@Pipelined
@Supervised
public class Sequence {
  @Keep
  private long last;

  public long next() {
    return ++last;
  } // the reply still waits for its write
}
