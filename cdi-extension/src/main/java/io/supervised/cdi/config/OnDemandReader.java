package io.supervised.cdi.config;

import io.supervised.engine.child.bean.OnDemand;
import java.time.Duration;
import java.util.Optional;

/**
 * Reads how long on-demand children may be idle, and how many may be active. The bean's annotation decides whether they expire or are
 * passivated.
 */
record OnDemandReader(Keys keys) {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration YEAR = Duration.ofDays(365);

  /** Applies the bean's settings to the annotated rules. */
  OnDemand rules(String bean, OnDemand annotated) {
    String prefix = "supervised.bean." + bean + ".";
    String after = prefix + (annotated.passivates() ? "passivate-after" : "expire-after");
    Optional<Duration> unused = annotated
        .idleTimeout()
        .map(usual -> keys.duration(after, SECOND, YEAR, "a duration from 1s to 365d", usual));
    int mostAwake = annotated.passivates()
        ? keys.number(prefix + "max-active", 1, Integer.MAX_VALUE, annotated.maxActive())
        : annotated.maxActive();
    Optional<Duration> expiry = annotated
        .entity()
        .map(entity -> keys.duration(
            prefix + "expire-after",
            SECOND,
            OnDemand.MAX_EXPIRY,
            "a duration from 1s to 3650d",
            annotated.expiry().orElse(Duration.ZERO)))
        .filter(duration -> !duration.isZero());
    return new OnDemand(
        annotated.names(), unused, annotated.passivates(), mostAwake, annotated.entity(), expiry);
  }
}
