package io.supervised.cdi.config;

import io.supervised.engine.child.executor.ServerExecutor;

/** Looks up an executor of the server. */
@FunctionalInterface
public interface ExecutorLookup {

  /**
   * Returns the executor of that name.
   *
   * @throws IllegalArgumentException if there is none; the message describes what was found instead
   */
  ServerExecutor find(String name);
}
