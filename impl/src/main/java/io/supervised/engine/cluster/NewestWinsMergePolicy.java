package io.supervised.engine.cluster;

import io.supervised.engine.cluster.patch.ConflictResolutionRetrier;
import io.supervised.engine.registry.EntryCodec;
import java.util.List;
import java.util.function.Consumer;
import org.infinispan.commons.marshall.WrappedByteArray;
import org.infinispan.conflict.EntryMergePolicy;
import org.infinispan.container.entries.CacheEntry;
import org.jspecify.annotations.Nullable;

/**
 * Resolves conflicts when a network partition heals: the entry with the highest version wins, from either side.
 * Infinispan passes entries in storage format, as wrapped arrays.
 */
public final class NewestWinsMergePolicy
    implements EntryMergePolicy<Object, Object>, ConflictResolutionRetrier.ConflictSource {

  private volatile Consumer<Object> conflicts = key -> {};

  @Override
  public void onConflict(Consumer<Object> listener) {
    conflicts = listener;
  }

  @Override
  public @Nullable CacheEntry<Object, Object> merge(
      @Nullable CacheEntry<Object, Object> preferred, List<CacheEntry<Object, Object>> others) {
    CacheEntry<Object, Object> newest = preferred;
    for (CacheEntry<Object, Object> other : others) {
      byte[] frame = frame(other);
      if (frame != null && EntryCodec.isNewer(frame, frame(newest))) {
        newest = other;
      }
    }
    if (newest != null) {
      conflicts.accept(newest.getKey());
    }
    return newest;
  }

  private static byte @Nullable [] frame(@Nullable CacheEntry<Object, Object> entry) {
    Object value = entry == null ? null : entry.getValue();
    return value instanceof WrappedByteArray wrapped ? wrapped.getBytes() : (byte[]) value;
  }
}
