package hello.cache;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Optional;

@ApplicationScoped
public class Catalog {

  public Optional<Long> priceOf(String product) {
    return Optional.ofNullable(Map.of("tea", 350L, "coffee", 420L).get(product));
  }
}
