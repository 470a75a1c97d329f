package io.supervised.engine.registry.store.backend;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How a node reacts to a store that fails or hangs.
 *
 * @param refuses whether a change is acknowledged only once it is stored
 * @param timeout how long a write may take before the store counts as failing
 * @param hardLimit the time after which a transaction is aborted
 */
public record FailurePolicy(boolean refuses, Duration timeout, Duration hardLimit) {

  /** Its timeout is well below the default call deadline, so that a silent store fails no call. */
  public static final FailurePolicy DEFAULT = new FailurePolicy(false, Duration.ofSeconds(2));

  /** A policy whose hard limit is twice the timeout, and 10 s at least. */
  public FailurePolicy(boolean refuses, Duration timeout) {
    this(
        refuses,
        timeout,
        Collections.max(List.of(Duration.ofSeconds(10), timeout.multipliedBy(2))));
  }
}
