package io.supervised.engine.ledger;

import io.supervised.engine.state.PendingWork;

/**
 * The progress of one delivery.
 *
 * @param next the time of the next attempt in epoch milliseconds; {@link PendingWork#NEVER} if it is parked
 */
public record Attempts(int failures, long next, String lastFailure) {
  public static Attempts startingAt(long time) {
    return new Attempts(0, time, "");
  }

  public boolean isParked() {
    return next == PendingWork.NEVER;
  }
}
