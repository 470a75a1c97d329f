package io.supervised.job.rows;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Values by their keys, in the order of {@link String#compareTo}. No caller may change a value. Not thread-safe. */
public interface Rows {

  /** A key with its value. */
  @SuppressWarnings("ArrayRecordComponent") // rows are never compared
  record Row(String key, byte[] value) {}

  /** Null if the key is absent. */
  byte @Nullable [] get(String key);

  /** Adds a row whose key must be absent. Its deletion is then cheaper than after {@link #put}. */
  void insert(String key, byte[] value);

  /** Adds or replaces a row. */
  void put(String key, byte[] value);

  /** Does nothing if the key is absent. */
  void delete(String key);

  /** The first rows from one key up to, but without, another. */
  List<Row> ascending(String from, String to, int limit);

  /** The last rows of such a range, beginning with the greatest key. */
  List<Row> descending(String from, String to, int limit);

  /** Whether so much has changed that further changes should wait for a later commit. */
  boolean isFull();

  /** Whether changes that nobody awaits should wait, to leave room for the others. */
  boolean isBusy();

  /** Null if the range is empty. */
  default @Nullable Row first(String from, String to) {
    List<Row> found = ascending(from, to, 1);
    return found.isEmpty() ? null : found.getFirst();
  }

  /** The least key that is greater than this one. */
  static String after(String key) {
    return key + '\0';
  }
}
