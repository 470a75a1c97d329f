package io.supervised.engine.cluster;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.infinispan.AdvancedCache;
import org.infinispan.functional.EntryView.ReadWriteEntryView;
import org.infinispan.functional.FunctionalMap.ReadWriteMap;
import org.infinispan.functional.impl.FunctionalMapImpl;
import org.infinispan.functional.impl.ReadWriteMapImpl;
import org.infinispan.util.function.SerializableFunction;

/**
 * Replaces large entries by sending a delta. Each member applies it to its own copy, and refuses it if that copy differs from the base.
 * Thread-safe.
 */
final class PartialWrites {

  /** The minimum entry size in bytes; a smaller entry is sent as quickly as any message. */
  static final int LEAST = 4_096;

  private final ReadWriteMap<String, byte[]> map;
  private final Set<String> underWay = ConcurrentHashMap.newKeySet();

  /** Replaces an entry by sending the new one in full; completes with the conflicting entry, if any. */
  @FunctionalInterface
  interface WholeWrite {
    CompletionStage<Optional<byte[]>> replace(String key, byte[] expected, byte[] next);
  }

  /** Requires a cache that is fully replicated to every member. */
  PartialWrites(AdvancedCache<String, byte[]> cache) {
    this.map = ReadWriteMapImpl.create(FunctionalMapImpl.create(cache));
  }

  /**
   * Replaces an entry, if the present one is as expected.
   *
   * @param whole the fallback if a delta cannot be used
   */
  CompletionStage<Optional<byte[]>> replace(
      String key, byte[] expected, byte[] next, WholeWrite whole) {
    if (next.length < LEAST
        || !underWay.add(key)) { // a second delta would have a base that is about to change
      return whole.replace(key, expected, next);
    }
    return change(key, expected, next)
        .thenCompose(changed -> changed
            ? CompletableFuture.completedStage(Optional.empty())
            : whole.replace(key, expected, next))
        .whenComplete((done, failure) -> underWay.remove(key));
  }

  /** Sends a delta, and completes with whether all members have the new entry. If not, some may still have it. */
  private CompletionStage<Boolean> change(String key, byte[] expected, byte[] next) {
    Optional<byte[]> difference =
        Arrays.equals(expected, next) ? Optional.empty() : BinaryDelta.between(expected, next);
    return difference.isEmpty()
        ? CompletableFuture.completedStage(false)
        : map.eval(key, applying(difference.get())).handle((done, refused) -> {
          if (refused != null) {
            ClusterLog.LOG.debugf(refused, "the whole of '%s' is sent", key);
          }
          return refused == null;
        });
  }

  /**
   * The function that each member runs. It is serialized by the names of this class and of the lambda that the compiler generates for this
   * method. These must not change, or members of another version would refuse it.
   */
  static SerializableFunction<ReadWriteEntryView<String, byte[]>, Boolean> applying(
      byte[] difference) {
    return entry -> {
      entry.set(BinaryDelta.apply(difference, entry.get()));
      return true;
    };
  }
}
