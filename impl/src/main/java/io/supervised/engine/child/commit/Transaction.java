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
   * The outcome so far. A commit that has failed in any way counts as a rollback.
   *
   * @param thrown what the call has thrown, if anything
   */
  Outcome outcome(@Nullable Throwable thrown);

  /** The method has thrown before the commit, so this exception says nothing about the commit. */
  default void methodThrew(Throwable thrown) {}
}
