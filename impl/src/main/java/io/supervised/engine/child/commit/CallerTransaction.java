package io.supervised.engine.child.commit;

import java.util.function.Supplier;

/** The JTA transaction of the current thread. Only that thread may use it. */
public interface CallerTransaction {

  /** Whether work can join the transaction. */
  enum State {
    ACTIVE,
    /** It is marked for rollback. */
    DOOMED,
    /** It is completing, or was rolled back, as after its timeout. */
    ENDED
  }

  /** Runs on any thread when the transaction has completed. */
  interface Completion {
    /** {@code committed} is the report of the transaction manager, from which the database can differ. */
    void completed(boolean committed);
  }

  State state();

  /** Whether the state of a child follows this transaction. */
  boolean isTracked();

  /** Returns the object that the transaction has for a key. The first use creates it. It learns of the completion only if the transaction was active then. */
  <T extends Completion> T attachment(Object key, Supplier<T> first);

  /** Whether {@link #attachment} was called with this key; false once the transaction has ended. */
  boolean hasAttachment(Object key);

  void setRollbackOnly();
}
