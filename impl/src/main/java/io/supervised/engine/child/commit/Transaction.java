package io.supervised.engine.child.commit;

import org.jspecify.annotations.Nullable;

/** A transaction that a child's method runs in. The kept state follows its outcome. */
@FunctionalInterface
public interface Transaction {
  /** The status of a transaction. */
  enum Outcome {
    ACTIVE,
    COMMITTED,
    ROLLED_BACK
  }

  /**
   * The outcome so far.
   *
   * @param thrown what the call has thrown, if anything
   */
  Outcome outcome(@Nullable Throwable thrown);
}
