package io.supervised.engine.cluster;

import io.supervised.engine.registry.RegistryKey;
import java.util.OptionalInt;
import org.infinispan.configuration.cache.HashConfiguration;
import org.infinispan.distribution.ch.KeyPartitioner;
import org.infinispan.distribution.ch.impl.HashFunctionPartitioner;

/**
 * Maps keys to segments: a placed name to its target segment, a state to the segment of its child, and any other key by its hash.
 * Infinispan creates and initializes it.
 */
public final class RegistryKeyPartitioner implements KeyPartitioner {

  private final HashFunctionPartitioner hash = new HashFunctionPartitioner();
  private int segments;

  @Override
  public void init(HashConfiguration configuration) {
    segments = configuration.numSegments();
    hash.init(configuration);
  }

  @Override
  public int getSegment(Object key) {
    if (!(key instanceof String text)) {
      return hash.getSegment(key);
    }
    return segmentOf(text, segments, hash);
  }

  static int segmentOf(String key, int segments, KeyPartitioner hash) {
    String child = RegistryKey.childOf(key);
    OptionalInt placed = RegistryKey.segment(child);
    return placed.isPresent() ? placed.getAsInt() % segments : hash.getSegment(child);
  }
}
