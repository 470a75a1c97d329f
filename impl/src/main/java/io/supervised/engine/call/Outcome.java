package io.supervised.engine.call;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of a call. The consuming thread evaluates it, so that the stack trace of an exception shows the call
 * site.
 */
@FunctionalInterface
interface Outcome {

  /** Returns the result, or throws the failure of the call. */
  @Nullable
  Object get() throws Throwable;
}
