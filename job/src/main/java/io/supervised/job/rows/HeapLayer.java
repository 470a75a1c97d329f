package io.supervised.job.rows;

import java.util.Collection;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A layer in the heap. Not thread-safe, but any threads may read one that no longer changes. */
final class HeapLayer implements Layer {

  private final NavigableMap<String, Change> changes = new TreeMap<>();
  private int size;

  void add(Change newer) {
    changes.compute(newer.key(), (key, older) -> {
      Change result = older == null ? newer : newer.after(older);
      size += (result == null ? 0 : result.size()) - (older == null ? 0 : older.size());
      return result;
    });
  }

  /** The sum of {@link Change#size}. */
  int size() {
    return size;
  }

  Collection<Change> changes() {
    return changes.values();
  }

  @Override
  public @Nullable Change find(String key) {
    return changes.get(key);
  }

  @Override
  public Iterator<Change> upFrom(String key) {
    return changes.tailMap(key, true).values().iterator();
  }

  @Override
  public Iterator<Change> downFrom(String key) {
    return changes.headMap(key, false).descendingMap().values().iterator();
  }
}
