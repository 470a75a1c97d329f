package io.supervised.engine.testing;

/**
 * A forked process holds all sockets of this JVM until it has started, so a port that was closed meanwhile briefly cannot be bound
 * again.
 */
public final class ForkLock {

  /** Tests that start processes take the read lock; tests that rebind a port that they have closed take the write lock. */
  public static final String LOCK = "io.supervised.engine.testing.ForkLock";

  private ForkLock() {}
}
