package io.supervised.engine.registry.store.backend;

import io.supervised.engine.registry.log.StoreLog;
import java.time.Instant;
import java.util.Optional;

/**
 * What a node knows of a loss of rows that no operator has accepted.
 *
 * @param lostSince about when the first change was made that the database lacks; empty if the node cannot tell
 * @param passivated the passivated children that the table still has; empty if it is not indexed
 */
public record RowLoss(Optional<Instant> lostSince, Optional<Long> passivated) {

  /** The facts as sentences. */
  public String describe() {
    return lostSince.map(StoreLog.LOG::lostSince).orElseGet(StoreLog.LOG::lostSinceUnknown)
        + passivated.map(count -> ". " + StoreLog.LOG.remaining(count)).orElse("");
  }
}
