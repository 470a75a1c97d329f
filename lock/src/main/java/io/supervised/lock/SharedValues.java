package io.supervised.lock;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

/** Gives the threads that work on a key at the same time one value, and forgets it after the last. Thread-safe. */
final class SharedValues<K, V> {

  private record Counted<V>(V value, int users) {}

  /** One thread's use of a value. */
  record Use<V>(V value, Runnable end) implements AutoCloseable {
    @Override
    public void close() {
      end.run();
    }
  }

  private final ConcurrentMap<K, Counted<V>> values = new ConcurrentHashMap<>();

  Use<V> use(K key, Supplier<V> creation) {
    Counted<V> counted = values.compute(
        key,
        (_, used) -> used == null
            ? new Counted<>(creation.get(), 1)
            : new Counted<>(used.value(), used.users() + 1));
    return new Use<>(
        counted.value(),
        () -> values.computeIfPresent(
            key,
            (_, used) -> used.users() == 1 ? null : new Counted<>(used.value(), used.users() - 1)));
  }
}
