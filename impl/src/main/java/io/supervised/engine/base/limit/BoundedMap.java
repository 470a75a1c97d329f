package io.supervised.engine.base.limit;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** A map that drops its eldest entry when it exceeds its capacity. Not thread-safe. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
  private static final long serialVersionUID = 1L;

  private final int capacity;

  /** Drops the entries in the order of their insertion. */
  public BoundedMap(int capacity) {
    this(capacity, false);
  }

  private BoundedMap(int capacity, boolean accessOrder) {
    super(16, 0.75f, accessOrder);
    this.capacity = capacity;
  }

  /** A thread-safe map that drops the least recently used entry. */
  public static <K, V> Map<K, V> cache(int capacity) {
    return Collections.synchronizedMap(new BoundedMap<>(capacity, true));
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > capacity;
  }
}
