package io.supervised.job.rows;

import org.jspecify.annotations.Nullable;

/** Holds the pages of one set of rows durably. Each method blocks, and may throw if the store is unavailable. Thread-safe. */
public interface PageStore {

  /** Null if there is no such page. */
  byte @Nullable [] read(String name);

  /**
   * Replaces a page, unless it has been written with a later version.
   *
   * @return whether it has done so
   */
  boolean write(String name, Version version, byte[] content);

  /** Does nothing if there is no such page. */
  void delete(String name);

  /** Orders the writes of a page by the opening of the rows, and then by a number within that opening. */
  record Version(long epoch, long number) {

    /** For a page that is written only once. */
    public static final Version ONLY = new Version(0, 0);

    public boolean precedes(Version other) {
      return epoch == other.epoch ? number < other.number : epoch < other.epoch;
    }
  }
}
