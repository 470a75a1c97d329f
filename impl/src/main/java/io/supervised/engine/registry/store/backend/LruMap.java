package io.supervised.engine.registry.store.backend;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** A map that evicts the least recently used entry when it exceeds its capacity. */
public final class LruMap<V> extends LinkedHashMap<String, V> {

  private static final long serialVersionUID = 1L;

  private final int capacity;

  private LruMap(int capacity) {
    super(16, 0.75f, true);
    this.capacity = capacity;
  }

  /** An empty, thread-safe map. */
  public static <V> Map<String, V> withCapacity(int capacity) {
    return Collections.synchronizedMap(new LruMap<>(capacity));
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
    return size() > capacity;
  }
}
