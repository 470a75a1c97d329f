package io.supervised.engine.codec;

import io.supervised.engine.codec.tagged.TaggedWriter;
import java.io.InvalidObjectException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Clock;
import java.util.Currency;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which objects a caller and a child may share. Neither can modify them, and they could also be serialized, so
 * that a call has the same outcome wherever the child runs.
 *
 * @param maxStringLength a longer string counts as mutable, so that an oversized value is detected on every node
 */
record ImmutabilityCheck(CodecContext context, int maxStringLength) {

  /** The maximum nesting depth that is inspected; deeper values count as mutable. */
  private static final int MAX_DEPTH = 8;

  /** Matched exactly, because some of these classes could have mutable subclasses. */
  private static final Set<Class<?>> TYPES = Set.of(
      BigDecimal.class,
      BigInteger.class,
      URI.class,
      Locale.class,
      Currency.class,
      OptionalInt.class,
      OptionalLong.class,
      OptionalDouble.class);

  /** Whether an object is known to be deeply immutable; {@code sizes} gets each string in it. */
  boolean isImmutable(@Nullable Object value, SizeEstimate sizes) {
    return isImmutable(value, MAX_DEPTH, sizes);
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean isImmutable(@Nullable Object value, int depth, SizeEstimate sizes) {
    if (value instanceof String text) {
      sizes.add(text.length());
      sizes.markShared(text);
      return text.length() <= maxStringLength;
    } else if (value instanceof Optional<?> optional) {
      return depth > 0 && isImmutable(optional.orElse(null), depth - 1, sizes);
    } else if (value == null
        || TaggedWriter.hasShortForm(value)
        || TYPES.contains(value.getClass())) {
      return true;
    } else if (context.references().of(value) != null) {
      return context.references().stubFor(value) == value;
    } else if (value instanceof Enum<?> constant) {
      return context.allowed().allows(constant.getDeclaringClass());
    } else if (value instanceof Record) {
      return depth > 0
          && context.allowed().allows(value.getClass())
          && hasImmutableComponents(value, depth - 1, sizes);
    }
    return value.getClass().getPackageName().startsWith("java.time")
        && value instanceof Serializable
        && !(value instanceof Clock); // it may wrap an application clock
  }

  private boolean hasImmutableComponents(Object instance, int depth, SizeEstimate sizes) {
    try {
      for (Object component : context.records().get(instance.getClass()).values(instance)) {
        if (!isImmutable(component, depth, sizes)) {
          return false;
        }
      }
      return true;
    } catch (InvalidObjectException opaque) {
      return false;
    }
  }
}
