package io.supervised.engine.registry.store.backend;

import io.supervised.engine.base.database.SqlErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;

/** Describes a failure of the store without the data that was being written. */
public final class FailureText {

  private FailureText() {}

  public static String of(Throwable failure) {
    return switch (failure) {
      case UncheckedIOException wrapper when wrapper.getCause() != null -> of(wrapper.getCause());
      case AccessDeniedException denied -> "permission denied for " + denied.getFile();
      case IOException _ -> failure.toString(); // the message alone is often just a path
      default -> SqlErrors.describe(failure);
    };
  }
}
