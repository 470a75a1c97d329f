package io.supervised.cdi.repetition;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A 64-bit hash of a sequence of values, which shows a change to objects that are too many to remember. Not thread-safe. */
final class Fingerprint {

  private long hash;

  /** Adds the value of a field or an element. An object counts by its identity, because it has parts of its own. */
  void addValue(@Nullable Object value) {
    switch (value) {
      case Long number -> add(number);
      case Double number -> add(Double.doubleToRawLongBits(number));
      case Integer _, Short _, Byte _, Float _, Character _, Boolean _ ->
        add(Objects.hashCode(value));
      case Map.Entry<?, ?> entry -> {
        // Some maps create an entry for each iteration.
        add(System.identityHashCode(entry.getKey()));
        add(System.identityHashCode(entry.getValue()));
      }
      case null, default -> add(System.identityHashCode(value));
    }
  }

  /** Adds a copy of what an object holds, which counts by its equality. */
  void addState(Object state) {
    switch (state) {
      case Object[] elements -> {
        add(elements.length);
        Arrays.stream(elements).forEach(this::addValue);
      }
      case long[] numbers -> Arrays.stream(numbers).forEach(this::add);
      case Long number -> add(number);
      default -> add(Arrays.deepHashCode(new Object[] {state}));
    }
  }

  private void add(long value) {
    hash = Long.rotateLeft((hash + value + 1) * 0x9E3779B97F4A7C15L, 29);
  }

  boolean matches(Fingerprint other) {
    return hash == other.hash;
  }
}
