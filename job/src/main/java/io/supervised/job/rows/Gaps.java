package io.supervised.job.rows;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Ranges of keys that are known to have no row. A queue is read where rows were deleted, and each scan would otherwise pass all
 * those deletions again. Not thread-safe.
 */
final class Gaps {

  private static final int MOST = 20_000;

  /** The end of each range by its start. They do not overlap. */
  private final NavigableMap<String, String> ends = new TreeMap<>();

  /** The end of the gap that contains a key, or else that key. */
  String skip(String key) {
    Map.Entry<String, String> gap = ends.floorEntry(key);
    return gap != null && key.compareTo(gap.getValue()) < 0 ? gap.getValue() : key;
  }

  void add(String from, String to) {
    if (ends.size() >= MOST) {
      ends.clear();
    }
    Map.Entry<String, String> before = ends.floorEntry(from);
    String start =
        before != null && from.compareTo(before.getValue()) <= 0 ? before.getKey() : from;
    String end = skip(to);
    ends.subMap(start, end).clear();
    ends.put(start, end);
  }

  /** Divides the gap into which a row is put. It drops a part between two new rows, or each of them would leave one. */
  void fill(String key) {
    Map.Entry<String, String> gap = ends.floorEntry(key);
    if (gap == null || key.compareTo(gap.getValue()) >= 0) {
      return;
    }
    if (gap.getKey().equals(key) || gap.getKey().endsWith("\0")) {
      ends.remove(gap.getKey());
    } else {
      ends.put(gap.getKey(), key);
    }
    if (!Rows.after(key).equals(gap.getValue())) {
      ends.put(Rows.after(key), gap.getValue());
    }
  }
}
