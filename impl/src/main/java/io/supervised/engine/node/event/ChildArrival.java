package io.supervised.engine.node.event;

import io.supervised.event.MoveEvent;
import java.time.Instant;
import java.util.Locale;

/**
 * A child that ran on another node before has become active on this one.
 *
 * @param event the event for observers
 * @param reason the reason for the move
 * @param startedAt when its start on this node began
 */
public record ChildArrival(MoveEvent event, Reason reason, Instant startedAt) {

  /** The reason why a child arrives from another node. Users search for these names, so they must not change. */
  public enum Reason {

    /** A user has moved it. */
    REQUEST,

    /** The other node is drained, or leaves. */
    DRAIN,

    /** Rebalancing has assigned it to this node. */
    REBALANCE,

    /** The other node has died, or was evicted. */
    FAILOVER;

    /** Returns the name that appears in traces and recordings. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
