package io.supervised.engine.child.state;

import io.supervised.engine.codec.snapshot.Snapshot;

/**
 * A writer for a state whose database row is authoritative. {@link #open} reads and claims that row; it may be called
 * again to learn the outcome of a transaction.
 */
public interface TransactionalWriter extends StateWriter {
  /** Writes the row in the transaction of this thread. Blocks, and throws if the write fails or a later activation has claimed the row. */
  void writeInTransaction(Snapshot state);
}
