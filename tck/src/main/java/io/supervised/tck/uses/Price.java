package io.supervised.tck.uses;

import io.supervised.ChildContext;
import io.supervised.Supervised;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import java.time.Instant;

/**
 * A cache entry that is loaded once per cluster on first access, and expires after ten idle
 * minutes.
 */
@Supervised(onDemand = true, names = "price-.+", expireAfter = "PT10M")
public class Price {

  @Inject
  ChildContext self;

  private int cents;
  private Instant loaded = Instant.MIN;

  @PostConstruct
  void load() {
    cents = 100 * self.name().length();
    loaded = Instant.now();
  }

  public int cents() {
    return cents;
  }

  public Instant loaded() {
    return loaded;
  }
}
