package io.supervised.spi;

import org.jspecify.annotations.Nullable;

/**
 * Carries one value, such as a tenant, from a caller to the method of the child. Each CDI bean of this type takes part in every call: local
 * or remote, blocking or asynchronous. Implementations must be thread-safe and must not call children.
 *
 * <p>If {@link #capture} or {@link #restore} throws, the call fails with {@link io.supervised.NotExecutedException} and the child keeps
 * running. Values are not stored, and do not reach timers, lifecycle callbacks or continuations of a returned stage.
 */
public interface CallContextPropagator {

  /**
   * Identifies the value between nodes and releases. A node ignores values for which it has no propagator.
   *
   * @return a constant name; a blank or duplicate name fails the start of the application
   */
  String name();

  /**
   * Reads the value on the caller's thread, possibly more than once per call. A {@code ContextNotActiveException} counts as no value.
   *
   * @return at most 16,384 characters, or null for no value
   */
  @Nullable
  String capture();

  /**
   * Sets the value on the thread that runs the method, inside its request context and before its interceptors. Thread and request may be
   * the caller's own, if the child cannot reach a request-scoped bean.
   *
   * @param value the captured value, or null if the caller had none
   * @return the action that reinstates the previous value
   */
  Scope restore(@Nullable String value);

  /** Undoes {@link #restore}. */
  @FunctionalInterface
  interface Scope {

    /** Runs on the same thread after the method has returned or thrown. An exception is logged and does not affect the call. */
    void close();
  }
}
