package io.supervised.engine.child.state;

import io.supervised.engine.codec.snapshot.Snapshot;

/** A writer for a state whose database row is authoritative. {@link #open} reads and claims that row. */
public interface TransactionalWriter extends StateWriter {
  /**
   * Writes the row in the transaction of this thread. Blocks, and throws if the write fails or a later activation has
   * claimed the row.
   */
  RowWrite writeInTransaction(Snapshot state);

  /** A write whose transaction may or may not commit. */
  @FunctionalInterface
  interface RowWrite {
    /**
     * Asks the database whether the transaction has committed; if it has not, it never will. Blocks, and throws if the
     * row gives no answer.
     *
     * @param reported whether the transaction manager has reported a commit
     */
    boolean isCommitted(boolean reported);
  }
}
