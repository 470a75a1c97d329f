package io.supervised.engine.child.mailbox;

import io.supervised.engine.child.bean.SupervisedBean;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A running child as its callers see it. */
public interface Callee {

  /** The bean of which the child is an instance. */
  SupervisedBean bean();

  /**
   * Handles a request to the part that a feature keeps for the child, without waiting for queued calls. Null if the
   * child cannot answer now.
   */
  default @Nullable CompletionStage<String> request(String request) {
    return null;
  }

  /** The number of calls in its mailbox. */
  default int waiting() {
    return 0;
  }

  /** Returns true for the first call that is queued for this activation. */
  default boolean markCalled() {
    return false;
  }

  /** Removes the calls from its mailbox that were refused while they waited. */
  default void removeAnswered() {}

  /** Whether the current thread is free of contexts that the child must not see, such as a request. */
  default boolean acceptsThisThread() {
    return true;
  }

  /** Adds a call to the mailbox, or refuses it immediately. */
  void enqueue(Delivery call);

  /**
   * Performs a call in the caller's thread, if no other one runs or waits.
   *
   * @return false if the child is busy or has ended; nothing was done then
   */
  boolean performNow(Delivery call);
}
