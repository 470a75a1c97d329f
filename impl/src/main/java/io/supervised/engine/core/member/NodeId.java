package io.supervised.engine.core.member;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Identifies one incarnation of a node, independently of its address. */
public record NodeId(UUID incarnation) implements Comparable<NodeId> {

  /** The proposer of the epoch before the first. */
  public static final NodeId NONE = new NodeId(new UUID(0, 0));

  /** Sorts before every node. {@link #NONE} does not, because UUIDs compare as signed numbers. */
  public static final NodeId LOWEST = new NodeId(new UUID(Long.MIN_VALUE, Long.MIN_VALUE));

  /** The arbiter between two equal partitions. It votes, but is never a member. */
  public static final NodeId TIE_BREAKER = new NodeId(new UUID(0, 1));

  /** The next incarnation of the same process, after this one has resigned. */
  public NodeId next() {
    return new NodeId(
        new UUID(incarnation.getMostSignificantBits(), incarnation.getLeastSignificantBits() + 1));
  }

  /** Whether this is a later incarnation of the same process, by {@link #next}. */
  public boolean succeeds(NodeId other) {
    return incarnation.getMostSignificantBits() == other.incarnation.getMostSignificantBits()
        && incarnation.getLeastSignificantBits() - other.incarnation.getLeastSignificantBits() > 0;
  }

  /** Each call compares several ids, and the generated method is slow until the JIT compiler has optimized it. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NodeId id && incarnation.equals(id.incarnation);
  }

  @Override
  public int hashCode() {
    return incarnation.hashCode();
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
