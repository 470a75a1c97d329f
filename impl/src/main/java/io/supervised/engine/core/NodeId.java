package io.supervised.engine.core;

import java.util.UUID;

/** One life of a node: its incarnation, never its address. */
public record NodeId(UUID incarnation) implements Comparable<NodeId> {

  /** The proposer of the epoch before the first. */
  static final NodeId NOBODY = new NodeId(new UUID(0, 0));

  /** Sorts before every node. {@link #NOBODY} does not, because UUIDs compare as signed numbers. */
  static final NodeId LOWEST = new NodeId(new UUID(Long.MIN_VALUE, Long.MIN_VALUE));

  /** The third opinion that two equal halves ask; it votes, and is never a member. */
  public static final NodeId TIE_BREAKER = new NodeId(new UUID(0, 1));

  /** The next life of the same process, after it gave up everything of this one. */
  NodeId next() {
    return new NodeId(
        new UUID(incarnation.getMostSignificantBits(), incarnation.getLeastSignificantBits() + 1));
  }

  /** Whether this is a later incarnation of the same process, by {@link #next}. */
  boolean succeeds(NodeId other) {
    return incarnation.getMostSignificantBits() == other.incarnation.getMostSignificantBits()
        && incarnation.getLeastSignificantBits() - other.incarnation.getLeastSignificantBits() > 0;
  }

  @Override
  public int compareTo(NodeId other) {
    return incarnation.compareTo(other.incarnation);
  }

  @Override
  public String toString() {
    return incarnation.toString().substring(0, 8);
  }
}
