package hello.guides;

import io.supervised.ByReference;
import io.supervised.Supervised;
import java.util.Arrays;

@Supervised
public class Checksums {
  @ByReference
  public int of(byte[] document) {
    return Arrays.hashCode(document);
  }
}
