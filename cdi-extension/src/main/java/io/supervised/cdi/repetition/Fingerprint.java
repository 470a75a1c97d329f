package io.supervised.cdi.repetition;

import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A 64-bit hash of a sequence of values, which shows a change to objects that are too many to remember. Not thread-safe. */
final class Fingerprint {

  private long hash;

  /** Adds the value of a field or an element. An object counts by its identity, because it has parts of its own. */
  void addValue(@Nullable Object value) {
    if (value instanceof Long number) {
      add(number);
    } else if (value instanceof Double number) {
      add(Double.doubleToRawLongBits(number));
    } else if (value instanceof Integer
        || value instanceof Short
        || value instanceof Byte
        || value instanceof Float
        || value instanceof Character
        || value instanceof Boolean) {
      add(value.hashCode());
    } else if (value instanceof Map.Entry<?, ?> entry) {
      // Some maps create an entry for each iteration.
      add(System.identityHashCode(entry.getKey()));
      add(System.identityHashCode(entry.getValue()));
    } else {
      add(System.identityHashCode(value));
    }
  }

  /** Adds a copy of what an object holds, which counts by its equality. */
  void addState(Object state) {
    if (state instanceof Object[] elements) {
      add(elements.length);
      Arrays.stream(elements).forEach(this::addValue);
    } else if (state instanceof long[] numbers) {
      Arrays.stream(numbers).forEach(this::add);
    } else if (state instanceof Long number) {
      add(number);
    } else {
      add(Arrays.deepHashCode(new Object[] {state}));
    }
  }

  private void add(long value) {
    hash = Long.rotateLeft((hash + value + 1) * 0x9E3779B97F4A7C15L, 29);
  }

  boolean matches(Fingerprint other) {
    return hash == other.hash;
  }
}
