package io.supervised.engine.child.state;

import java.util.concurrent.CompletableFuture;

/** The result of a state write. Unless the write {@link #isSafe is safe}, the next activation may or may not see the state. */
public enum WriteOutcome {
  REPLICATED("all members have the state"),
  NOT_NEEDED("all members know that the child was terminated"),
  NOT_STORED("all members have the state, but the store does not"),
  LEASE_LOST("the node lost its lease or the child's segment during the write"),
  SUPERSEDED("another node has written a newer state or taken the child over"),
  ACTIVATION_ENDED("the child crashed or was stopped before the call completed"),
  TIMED_OUT("the child's shutdown timeout expired during the write");

  private final String description;

  WriteOutcome(String description) {
    this.description = description;
  }

  /** Whether the call that changed the state may be acknowledged. */
  public boolean isSafe() {
    return this == REPLICATED || this == NOT_NEEDED;
  }

  /** A clause for messages. */
  public String description() {
    return description;
  }

  public CompletableFuture<WriteOutcome> completed() {
    return CompletableFuture.completedFuture(this);
  }
}
