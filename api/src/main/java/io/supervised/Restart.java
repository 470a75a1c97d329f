package io.supervised;

/**
 * The restart policy: whether a child is restarted after a normal exit or a crash. Restarts happen
 * on the same node, with exponential backoff.
 *
 * <p>A child exits normally when its work loop returns. It crashes when its constructor,
 * {@code @PostConstruct} method or work loop throws, or when a called method throws an unexpected
 * exception (see {@link Supervised#keepOn()}). After a move or a graceful shutdown of its node, a
 * child continues on another node with every policy.
 *
 * <p>After a failed start or the end of the work loop, the delay doubles from {@code supervised.restart.backoff-min}
 * (100 ms) to {@code supervised.restart.backoff-max} (10 s). After a crash in a call, or a restart that only reloads
 * the state, it doubles from 1 ms to a quarter of that minimum. Half of each delay is random, so that children do not
 * all retry at once. The delay starts over when an instance has run for longer than the maximum.
 */
public enum Restart {

  /** Always restarts the child, up to {@link Supervised#maxRestarts()}. This is the default. */
  PERMANENT,

  /**
   * Restarts the child after a crash, up to {@link Supervised#maxRestarts()}. A normal exit
   * terminates it.
   */
  TRANSIENT,

  /**
   * Never restarts the child: a normal exit, a crash or a failure of its node terminates it. It
   * still moves when nodes join or shut down gracefully.
   */
  TEMPORARY
}
