package io.supervised.engine.segment.passivation;

import java.time.Duration;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The earliest due times of a segment's passivated children. Later ones are cut off, and read again from the registry before their time. A
 * time may be outdated, so the caller checks the child's entry. Not thread-safe.
 */
final class DueTimes {

  static final int CAPACITY = 256;

  private static final Duration READ_AHEAD = Duration.ofSeconds(10);

  /** The bean does not count for the order. It is empty if the entry names none. */
  record Due(Instant time, String child, String bean) implements Comparable<Due> {

    static final Due FIRST = new Due(Instant.MIN, "", "");

    @Override
    public int compareTo(Due other) {
      return time.equals(other.time) ? child.compareTo(other.child) : time.compareTo(other.time);
    }
  }

  private final NavigableSet<Due> earliest = new TreeSet<>();

  /** The first time that is missing; null if none is. */
  private @Nullable Due cutoff;

  void add(Due due) {
    if ((cutoff == null || due.compareTo(cutoff) < 0)
        && earliest.add(due)
        && earliest.size() > CAPACITY) {
      cutoff = earliest.pollLast();
    }
  }

  /** Declares that the times from this one on are missing. */
  void cutOff(Instant time) {
    Due first = new Due(time, "", "");
    if (cutoff == null || first.compareTo(cutoff) < 0) {
      cutoff = first;
      earliest.tailSet(first, true).clear();
    }
  }

  /** Removes and returns a child that is due. */
  Optional<Due> poll(Instant now) {
    return hasDue(now) ? Optional.ofNullable(earliest.pollFirst()) : Optional.empty();
  }

  boolean hasDue(Instant now) {
    return !earliest.isEmpty() && !earliest.first().time().isAfter(now);
  }

  /** The time from which {@link #hasDue} or {@link #needsRefill} may hold, unless a time is added. */
  Instant nextCheck() {
    Instant due = earliest.isEmpty() ? Instant.MAX : earliest.first().time();
    return due.isBefore(refillTime()) ? due : refillTime();
  }

  boolean needsRefill(Instant now) {
    return refillTime().isBefore(now);
  }

  private Instant refillTime() {
    if (cutoff == null || earliest.size() > CAPACITY / 2) {
      return Instant.MAX;
    }
    return cutoff.time().isAfter(Instant.EPOCH) ? cutoff.time().minus(READ_AHEAD) : Instant.MIN;
  }

  /** The caller must then {@link #add} all times from the returned one on, or start over. */
  Due beginRefill(boolean startOver) {
    Due from = startOver || cutoff == null ? Due.FIRST : cutoff;
    cutoff = null;
    return from;
  }
}
