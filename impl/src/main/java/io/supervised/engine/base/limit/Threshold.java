package io.supervised.engine.base.limit;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A size beyond which the engine takes a path that small workloads never reach, such as a second page or batch. A test
 * lowers it for all nodes of its JVM. The usual value stands in the class that it governs. Thread-safe.
 */
public enum Threshold {
  RECEIPT_PAGE_BYTES,
  UNPAGED_DELIVERIES,
  CONCURRENT_RECEIVERS,
  STORE_BATCH,
  JOURNAL_BYTES,
  ARCHIVE_BATCH,
  HANDOFF_PAGE_BYTES,
  SCAN_PORTION,
  BACKUP_PIECE_BYTES,
  RESTORE_BATCH,
  SENT_CALLS;

  private static final Map<Threshold, Integer> LOWERED = new ConcurrentHashMap<>();

  /** The value that a test has set, or else the usual one. */
  public int or(int usual) {
    Integer lowered = LOWERED.get(this);
    return lowered == null ? usual : lowered;
  }

  /** Sets these thresholds, and returns all others to their usual values. To be called while no node runs. */
  public static void lower(Map<Threshold, Integer> values) {
    LOWERED.clear();
    LOWERED.putAll(values);
  }
}
