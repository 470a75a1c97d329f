package hello.guides;

import io.supervised.Keep;
import io.supervised.Supervisor;
import io.supervised.spi.DefinesRoles;
import io.supervised.spi.StoresValues;
import io.supervised.spi.ValueCodec;
import jakarta.inject.Inject;

@StoresValues
public abstract class Computation {
  @Inject
  Supervisor supervisor;

  @Keep
  private byte[] stored;

  @DefinesRoles
  protected abstract Object compute();

  public Object result() {
    ValueCodec codec =
        supervisor.codec(supervisor.currentActivation().orElseThrow().beanClass());
    if (stored == null) {
      stored = codec.encode(compute());
    }
    return codec.decode(stored);
  }
}
