package io.supervised.engine.cluster.patch;

import static io.supervised.engine.cluster.patch.NewestEntrySegment.bytesOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.infinispan.Cache;
import org.infinispan.commons.hash.MurmurHash3;
import org.infinispan.commons.marshall.Marshaller;
import org.infinispan.commons.util.IntSet;
import org.infinispan.commons.util.IntSets;
import org.infinispan.conflict.impl.BucketHash;
import org.infinispan.conflict.impl.InternalConflictManager;
import org.infinispan.conflict.impl.SegmentHashTracker;
import org.infinispan.conflict.impl.SegmentHasher;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.factories.impl.BasicComponentRegistry;
import org.infinispan.interceptors.AsyncInterceptorChain;
import org.infinispan.interceptors.impl.SegmentHashInterceptor;

/**
 * Computes the checksums by which a merge skips equal segments. Infinispan's own would hide differences in two ways. An interceptor maintains them,
 * which direct writes bypass. They also combine keys and values by exclusive or, so equal changes of two keys cancel each other. Thread-safe.
 *
 * <p>Can be removed once Infinispan hashes each key together with its value, and can compute the checksums from the data container.
 */
public final class SegmentChecksums extends SegmentHashTracker {

  private final InternalDataContainer<Object, Object> container;
  private final Marshaller keys;
  private final int buckets;

  @SuppressWarnings("unchecked") // the container holds the storage format
  private SegmentChecksums(Cache<?, ?> cache) {
    this.container = ComponentRegistry.componentOf(cache, InternalDataContainer.class);
    this.keys = ComponentRegistry.of(cache).getInternalMarshaller();
    this.buckets =
        cache.getCacheConfiguration().clustering().partitionHandling().hashBuckets();
  }

  /** To be called before the first direct write, and before {@link ConflictResolutionRetrier#attach}. */
  public static void install(Cache<?, ?> cache) {
    ComponentRegistry.componentOf(cache, AsyncInterceptorChain.class)
        .removeInterceptor(SegmentHashInterceptor.class);
    BasicComponentRegistry components =
        ComponentRegistry.componentOf(cache, BasicComponentRegistry.class);
    components.replaceComponent(
        SegmentHashTracker.class.getName(), new SegmentChecksums(cache), false);
    components.wireDependencies(
        ComponentRegistry.componentOf(cache, InternalConflictManager.class), false);
  }

  @Override
  public boolean isEnabled() {
    return true;
  }

  @Override
  public List<BucketHash> getAllBucketHashes(IntSet segments) {
    List<BucketHash> all = new ArrayList<>();
    for (int segment : segments) {
      long[] sums = new long[buckets];
      int[] counts = new int[buckets];
      container.forEach(IntSets.immutableSet(segment), entry -> {
        int bucket = SegmentHasher.computeBucket(entry.getKey(), buckets, keys);
        sums[bucket] += hash((String) entry.getKey(), bytesOf(entry.getValue()));
        counts[bucket]++;
      });
      for (int bucket = 0; bucket < buckets; bucket++) {
        all.add(new BucketHash(segment, bucket, sums[bucket], counts[bucket]));
      }
    }
    return all;
  }

  private static long hash(String key, byte[] value) {
    byte[] name = key.getBytes(UTF_8);
    byte[] both =
        ByteBuffer.allocate(name.length + value.length).put(name).put(value).array();
    return MurmurHash3.MurmurHash3_x64_64(both, name.length);
  }
}
