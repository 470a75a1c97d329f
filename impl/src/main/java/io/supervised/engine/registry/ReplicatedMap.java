package io.supervised.engine.registry;

import io.supervised.engine.core.GridView;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** What the registry needs of the cluster: a map that every member has, in segments. Thread-safe. */
public interface ReplicatedMap {

  /**
   * Writes an entry if the present one is as expected.
   *
   * @param expected null if there must be none
   * @return empty once the members have the entry, or else the one that stands in its way, which {@link #get} may not know yet;
   *     exceptionally if it is not known whether they have it
   */
  CompletionStage<Optional<byte[]>> replace(String key, byte @Nullable [] expected, byte[] next);

  /**
   * Writes many entries at a small cost for each, unless there are newer ones. Waits until the members have them.
   *
   * @return the keys of those that they have; of the others nothing is known
   */
  Set<String> writeTogether(Map<String, byte[]> entries);

  /**
   * Asks whether the store allows an entry that the members have to be acknowledged. Returns at once; the callbacks must not block.
   *
   * @param confirmed runs at once, or with {@code supervised.store.on-failure=refuse} when the store has the entry; once overdue, it may be
   *     dropped in favour of the callback of a newer entry
   * @param overdue runs if the store fails or times out before that
   */
  default void confirm(String key, byte[] entry, Runnable confirmed, Runnable overdue) {
    confirmed.run();
  }

  /**
   * Removes an entry, if the present one is as expected.
   *
   * @return whether it did, once the members know
   */
  CompletionStage<Boolean> remove(String key, byte[] expected);

  byte @Nullable [] get(String key);

  void forEach(BiConsumer<String, byte[]> action);

  /** Reads what this node has itself. */
  void forEachHere(BiConsumer<String, byte[]> action);

  /** Reads one segment. */
  void forEachIn(int segment, BiConsumer<String, byte[]> action);

  /** Who has the map at the moment. */
  GridView view();

  /** Tells of each entry that is written anywhere from now on. */
  void observe(Observer observer);

  /** Hears of entries; on a thread of the data grid, so it only hands over. */
  @FunctionalInterface
  interface Observer {
    void written(String key, byte[] entry);
  }
}
