package io.supervised.engine.call;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Surrounds the calls of the application on the thread of their caller, in the order in which the filters were added.
 * The requests between nodes pass no filter. Thread-safe.
 */
public interface OutgoingFilter {

  /** Answers, refuses or changes a call for which its caller waits. */
  @Nullable
  Object call(OutgoingCall call, Next next) throws Throwable;

  /** Throws if the running task may not cause an effect that bypasses {@link #call}, such as a one-way call. */
  default void checkEffect(Supplier<String> description) {}

  /** Whether the calls of the running task take effect only with a later commit. */
  default boolean defersCommit() {
    return false;
  }

  /** The later filters, and then the child. */
  @FunctionalInterface
  interface Next {
    @Nullable
    Object call(OutgoingCall call) throws Throwable;
  }
}
