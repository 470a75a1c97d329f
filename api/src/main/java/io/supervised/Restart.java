package io.supervised;

/**
 * The restart policy: whether a child is restarted after a normal exit or a crash. Restarts happen
 * on the same node, with exponential backoff.
 *
 * <p>A child exits normally when its work loop returns. It crashes when its constructor,
 * {@code @PostConstruct} method or work loop throws, or when a called method throws an unexpected
 * exception (see {@link Supervised#keepOn()}). After a move or a graceful shutdown of its node, a
 * child continues on another node with every policy.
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
