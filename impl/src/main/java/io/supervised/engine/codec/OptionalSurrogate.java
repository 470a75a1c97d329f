package io.supervised.engine.codec;

import java.io.InvalidObjectException;
import java.io.Serializable;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The serial form of an {@link Optional} or one of its primitive variants.
 *
 * @param kind the variant: {@code O}, {@code I}, {@code L} or {@code D}
 * @param value null if it is empty
 */
@SuppressWarnings("serial") // the value was checked or has a surrogate too
record OptionalSurrogate(char kind, @Nullable Object value) implements Serializable {

  /** The surrogate of an object, or null if it is not an optional. */
  static @Nullable OptionalSurrogate of(Object object) {
    return switch (object) {
      case Optional<?> optional -> new OptionalSurrogate('O', optional.orElse(null));
      case OptionalInt optional ->
        new OptionalSurrogate('I', optional.isPresent() ? optional.getAsInt() : null);
      case OptionalLong optional ->
        new OptionalSurrogate('L', optional.isPresent() ? optional.getAsLong() : null);
      case OptionalDouble optional ->
        new OptionalSurrogate('D', optional.isPresent() ? optional.getAsDouble() : null);
      default -> null;
    };
  }

  Object original() throws InvalidObjectException {
    return switch (kind) {
      case 'O' -> Optional.ofNullable(value);
      case 'I' -> value == null ? OptionalInt.empty() : OptionalInt.of((Integer) value);
      case 'L' -> value == null ? OptionalLong.empty() : OptionalLong.of((Long) value);
      case 'D' -> value == null ? OptionalDouble.empty() : OptionalDouble.of((Double) value);
      default -> throw new InvalidObjectException("an optional of kind " + kind);
    };
  }
}
