package io.supervised;

/**
 * A handle to a task scheduled with {@link ChildContext#schedule} or
 * {@link ChildContext#scheduleEvery}. Thread-safe.
 */
public interface Scheduled {

  /**
   * Cancels all future runs, without interrupting a run in progress. Has no effect if no runs
   * remain.
   */
  void cancel();
}
