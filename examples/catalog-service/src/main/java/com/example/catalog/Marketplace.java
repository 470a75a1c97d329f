package com.example.catalog;

import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Stands in for the client of another company's service. */
@ApplicationScoped
public class Marketplace {

  /** The service has answered with a status of 400 or above. */
  public static class RefusedException extends IOException {
    private static final long serialVersionUID = 1;

    final int status;
    final Duration retryAfter;

    RefusedException(int status, Duration retryAfter) {
      super("The marketplace has answered " + status);
      this.status = status;
      this.retryAfter = retryAfter;
    }
  }

  private final Set<String> seen = ConcurrentHashMap.newKeySet();

  /** It refuses a price of 0. The first request for a price that ends in 29 is throttled, and that for one in 03 fails. */
  public void setPrice(String idempotencyKey, String sku, long cents) throws RefusedException {
    if (cents <= 0) {
      throw new RefusedException(422, Duration.ZERO);
    } else if (cents % 100 == 29 && seen.add(idempotencyKey)) {
      throw new RefusedException(429, Duration.ofSeconds(2));
    } else if (cents % 100 == 3 && seen.add(idempotencyKey)) {
      throw new RefusedException(503, Duration.ZERO);
    }
    System.getLogger(getClass().getName())
        .log(System.Logger.Level.INFO, "{0} is listed for {1} cents", sku, cents);
  }
}
