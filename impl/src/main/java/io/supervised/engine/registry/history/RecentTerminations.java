package io.supervised.engine.registry.history;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The terminations of the earlier children of a name. A new child replaces the tombstone of its predecessor, so without them a termination that
 * is repeated after an unknown outcome would end that child too.
 *
 * @param all the oldest first
 */
public record RecentTerminations(List<Termination> all) {

  public static final RecentTerminations NONE = new RecentTerminations(List.of());

  static final int CAPACITY = 16;

  /**
   * A termination. Those of children that have ended by themselves share {@code NO_OPERATION}.
   *
   * @param until the time from which it may be forgotten, in epoch milliseconds
   */
  public record Termination(UUID operation, long until) {}

  public RecentTerminations {
    all = List.copyOf(all);
  }

  public boolean contains(UUID operation) {
    return !all.isEmpty() && all.stream().anyMatch(each -> each.operation().equals(operation));
  }

  /** Whether a termination may have been dropped before its time. */
  public boolean isFull() {
    return all.size() >= CAPACITY;
  }

  /** Adds a termination, in place of one by the same operation, or of the oldest one if the list is full. */
  public RecentTerminations with(Termination latest) {
    List<Termination> next = new ArrayList<>(all);
    next.removeIf(each -> each.operation().equals(latest.operation()));
    next.add(latest);
    return new RecentTerminations(next.subList(Math.max(0, next.size() - CAPACITY), next.size()));
  }

  /** The terminations that must still be known at a time. */
  public RecentTerminations at(long now) {
    return all.isEmpty()
        ? this
        : new RecentTerminations(all.stream().filter(each -> each.until() > now).toList());
  }
}
