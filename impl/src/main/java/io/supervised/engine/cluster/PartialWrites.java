package io.supervised.engine.cluster;

import io.supervised.engine.log.ClusterLog;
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
 * Replaces large entries by sending what differs. Each member applies that to the entry that it has, and refuses if it has another one. Thread-safe.
 */
final class PartialWrites {

  /** In bytes; a shorter entry travels as quickly as any message. */
  static final int LEAST = 4_096;

  private final ReadWriteMap<String, byte[]> map;
  private final Set<String> underWay = ConcurrentHashMap.newKeySet();

  /** Replaces an entry by sending the whole of the next one; answered with what stands in its way. */
  @FunctionalInterface
  interface WholeWrite {
    CompletionStage<Optional<byte[]>> replace(String key, byte[] expected, byte[] next);
  }

  /** Of a cache that every member has as a whole. */
  PartialWrites(AdvancedCache<String, byte[]> cache) {
    this.map = ReadWriteMapImpl.create(FunctionalMapImpl.create(cache));
  }

  /**
   * Replaces an entry, if the present one is as expected.
   *
   * @param whole does so where the other way is no good
   */
  CompletionStage<Optional<byte[]>> replace(
      String key, byte[] expected, byte[] next, WholeWrite whole) {
    if (next.length < LEAST
        || !underWay.add(key)) { // or it would be compared with one that is about to change
      return whole.replace(key, expected, next);
    }
    return change(key, expected, next)
        .thenCompose(changed -> changed
            ? CompletableFuture.completedStage(Optional.empty())
            : whole.replace(key, expected, next))
        .whenComplete((done, failure) -> underWay.remove(key));
  }

  /** Whether all members have the next entry; if not, some may. */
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
   * What each member runs. It travels as the names of this class and of what the compiler makes of this method, so none of them changes:
   * members of another build would refuse it.
   */
  static SerializableFunction<ReadWriteEntryView<String, byte[]>, Boolean> applying(
      byte[] difference) {
    return entry -> {
      entry.set(BinaryDelta.apply(difference, entry.get()));
      return true;
    };
  }
}
