package io.supervised.engine.core.member;

import java.util.Comparator;

/**
 * The number of a ballot, and of the epoch whose record was first proposed in it. Rounds increase, and the proposer leads the
 * epoch.
 */
public record Epoch(long round, NodeId leader) implements Comparable<Epoch> {

  /** The predecessor of the first epoch. */
  public static final Epoch NONE = new Epoch(0, NodeId.NONE);

  private static final Comparator<Epoch> ORDER =
      Comparator.comparingLong(Epoch::round).thenComparing(Epoch::leader);

  public boolean isAfter(Epoch other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(Epoch other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return round + "." + leader;
  }
}
