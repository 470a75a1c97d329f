package io.supervised.engine.registry.store.backend;

import io.supervised.engine.base.database.SqlErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;

/** Describes a failure of the store without the data that was being written. */
public final class FailureText {

  private FailureText() {}

  public static String of(Throwable failure) {
    if (failure instanceof UncheckedIOException wrapper && wrapper.getCause() != null) {
      return of(wrapper.getCause());
    } else if (failure instanceof AccessDeniedException denied) {
      return "permission denied for " + denied.getFile();
    } else if (failure instanceof IOException) {
      return failure.toString(); // the message alone is often just a path
    }
    return SqlErrors.describe(failure);
  }
}
