package io.supervised.job;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Which jobs of a batch in the earlier format have ended, and how. Its fields are a stored format. */
final class BatchTally {

  private final BitSet succeeded = new BitSet();
  private final BitSet failed = new BitSet();
  private final BitSet cancelled = new BitSet();

  /** Null until the batch is opened. The first of its jobs can end before. */
  @Nullable
  Integer size;

  boolean hasEnded(int index) {
    return succeeded.get(index) || failed.get(index) || cancelled.get(index);
  }

  /** Null until the batch is opened. */
  @Nullable
  BatchProgress progress() {
    Integer total = size;
    return total == null
        ? null
        : new BatchProgress(
            total,
            succeeded.get(0, total).cardinality(),
            failed.get(0, total).cardinality(),
            cancelled.get(0, total).cardinality());
  }
}
