package io.supervised.job.rows;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Combines the changes of several layers into one for each key. Not thread-safe. */
final class MergedChanges {

  private final List<Iterator<Change>> sources;
  private final @Nullable Change[] heads;
  private final Comparator<String> order;

  /** The sources begin with the newest layer. */
  MergedChanges(List<Iterator<Change>> sources, boolean ascending) {
    this.sources = sources;
    this.heads = new Change[sources.size()];
    this.order = ascending ? Comparator.naturalOrder() : Comparator.reverseOrder();
  }

  /**
   * Null at the end. It also returns the changes that cancel each other, as a fresh deletion, so that a caller sees what
   * its scan costs.
   */
  @Nullable
  Change next() {
    String key = null;
    for (int at = 0; at < heads.length; at++) {
      if (heads[at] == null && sources.get(at).hasNext()) {
        heads[at] = sources.get(at).next();
      }
      Change head = heads[at];
      if (head != null && (key == null || order.compare(head.key(), key) < 0)) {
        key = head.key();
      }
    }
    Change newest = null;
    boolean fresh = false;
    for (int at = 0; at < heads.length; at++) {
      Change head = heads[at];
      if (head != null && head.key().equals(key)) {
        newest = newest == null ? head : newest;
        fresh = head.fresh();
        heads[at] = null;
      }
    }
    return newest == null || newest.fresh() == fresh
        ? newest
        : new Change(newest.key(), newest.value(), fresh);
  }
}
