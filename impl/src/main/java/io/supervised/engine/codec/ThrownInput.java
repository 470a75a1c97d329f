package io.supervised.engine.codec;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads what {@link ThrownOutput} writes, and substitutes the separately read cause for its surrogate. */
final class ThrownInput extends ValueInput {

  private final @Nullable Throwable cause;

  ThrownInput(InputStream in, CodecContext context, StreamFilter filter, @Nullable Throwable cause)
      throws IOException {
    super(in, context, filter);
    this.cause = cause;
  }

  @Override
  protected @Nullable Object resolveObject(Object object) throws IOException {
    return object instanceof CauseSurrogate ? cause : super.resolveObject(object);
  }
}
