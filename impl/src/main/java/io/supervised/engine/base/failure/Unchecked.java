package io.supervised.engine.base.failure;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Runs code whose signature has checked exceptions that are not expected, such as the reflection of a known member. */
public final class Unchecked {

  private Unchecked() {}

  /** Throws an unchecked exception as it is, and a checked one as the cause of an {@link IllegalStateException}. */
  public static <V extends @Nullable Object> V call(Callable<V> work) {
    try {
      return work.call();
    } catch (RuntimeException failed) {
      throw failed;
    } catch (Exception unexpected) {
      throw new IllegalStateException(unexpected);
    }
  }
}
