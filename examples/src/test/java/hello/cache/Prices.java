package hello.cache;

import io.supervised.Entities;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.regex.Pattern;

@ApplicationScoped
public class Prices {

  private static final Pattern PRODUCT = Pattern.compile("[a-z0-9-]{1,40}");

  @Inject
  Entities<CachedPrice> entries;

  /** Returns the price in cents, or nothing for an unknown product. */
  public Optional<Long> find(String product) {
    if (product == null || !PRODUCT.matcher(product).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(entries.get(product).cents());
    } catch (CachedPrice.UnknownProduct unknown) {
      return Optional.empty();
    }
  }

  /** Call this after the change of a price has committed in the catalog. */
  public void invalidate(String product) {
    entries.get(product).invalidate();
  }
}
