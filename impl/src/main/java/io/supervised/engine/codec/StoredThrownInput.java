package io.supervised.engine.codec;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads a stored throwable as {@link ThrownInput} does, but fails rather than drop a field that this release has removed or renamed. */
final class StoredThrownInput extends StoredValueInput {
  private final @Nullable Throwable cause;

  StoredThrownInput(
      InputStream in, CodecContext context, StreamFilter filter, @Nullable Throwable cause)
      throws IOException {
    super(in, context, filter, change -> {
      if (change.removed()) {
        throw new IllegalStateException(change.toString());
      }
    });
    this.cause = cause;
  }

  /** Every throwable inherits a custom serial form, which does not cover the fields of its subclasses. */
  @Override
  boolean reportsChangesOf(Class<?> type) {
    return Throwable.class.isAssignableFrom(type) || super.reportsChangesOf(type);
  }

  @Override
  protected @Nullable Object resolveObject(Object object) throws IOException {
    return object instanceof CauseSurrogate ? cause : super.resolveObject(object);
  }
}
