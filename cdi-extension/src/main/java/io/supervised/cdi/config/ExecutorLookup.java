package io.supervised.cdi.config;

import io.supervised.engine.executor.ServerExecutor;

/** Where an executor of the server is found. */
@FunctionalInterface
public interface ExecutorLookup {

  /**
   * The executor of that name.
   *
   * @throws IllegalArgumentException if there is none, with what is there instead
   */
  ServerExecutor find(String name);
}
