package hello.cache;

import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;

@SupervisedEntity(expireAfter = "30m", maxActive = 10_000)
public class CachedPrice {

  public static class UnknownProduct extends Exception {
    private static final long serialVersionUID = 1;
  }

  private static final Duration TIME_TO_LIVE = Duration.ofMinutes(10);

  @Inject
  ChildContext self;

  @Inject
  Catalog catalog;

  @Keep
  private long cents;

  @Keep
  private Instant staleAt = Instant.EPOCH;

  @Creates
  public long cents() throws UnknownProduct {
    Instant now = self.now();
    if (!now.isBefore(staleAt)) {
      cents = catalog.priceOf(self.id()).orElseThrow(UnknownProduct::new);
      staleAt = now.plus(TIME_TO_LIVE);
    }
    return cents;
  }

  @Creates
  public void invalidate() {
    staleAt = Instant.EPOCH;
  }
}
