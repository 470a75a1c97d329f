package io.supervised;

/**
 * A handle to a task scheduled with {@link ChildContext#schedule} or
 * {@link ChildContext#scheduleEvery}. Thread-safe.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 */
public interface Scheduled {

  /**
   * Cancels all future runs, without interrupting a run in progress. Has no effect if no runs
   * remain.
   */
  void cancel();
}
