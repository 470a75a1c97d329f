package io.supervised.engine.registry;

import io.supervised.engine.core.member.GridView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The segmented map, available on every member, in which the registry stores its entries. Thread-safe. */
public interface ReplicatedMap {

  /**
   * Writes an entry if the present one is as expected.
   *
   * @param expected null if there must be none
   * @return a stage that completes with an empty result once the members have the entry, or with the conflicting entry, which {@link #get}
   *     may not return yet; it fails if the outcome is unknown
   */
  CompletionStage<Optional<byte[]>> replace(String key, byte @Nullable [] expected, byte[] next);

  /**
   * Writes a batch of entries at a low cost per entry, except where newer ones exist. Blocks until the members have them.
   *
   * @return the keys of the entries that the members have; the outcome for the others is unknown
   */
  Set<String> writeBatch(Map<String, byte[]> entries);

  /**
   * Removes an entry, unless a newer one has replaced it.
   *
   * @return whether the entry was removed, once the members have applied the removal; fails if some may still have it, or unless {@link #mayRemove}
   */
  CompletionStage<Boolean> remove(String key, byte[] expected);

  /** False while a rebalance or a repair of the replicas could bring a removed key back. */
  boolean mayRemove(String key);

  /** The store's table, if it may have entries that this map lacks. No other method reads it. */
  Optional<EntryArchive> archive();

  /** As {@link #remove}, but the {@link #archive} keeps its row. An unconfirmed removal fails or completes with false. */
  CompletionStage<Boolean> forget(String key, byte[] expected);

  byte @Nullable [] get(String key);

  void forEach(BiConsumer<String, byte[]> action);

  /** Visits this node's own entries. */
  void forEachLocal(BiConsumer<String, byte[]> action);

  /** As {@link #forEachLocal}, without the evicted entries. The action must not block. */
  default void forEachInHeap(BiConsumer<String, byte[]> action) {
    forEachLocal(action);
  }

  /** Reads one segment. */
  void forEachIn(int segment, BiConsumer<String, byte[]> action);

  /** The number of segments. Needed only if the map has an {@link #archive} or {@link #evicts}. */
  int segmentCount();

  /** Lists one segment without its states. */
  default SegmentListing list(int segment, boolean withEvicted) {
    Map<String, byte[]> entries = new LinkedHashMap<>();
    forEachIn(segment, (key, entry) -> {
      if (!RegistryKey.isState(key)) {
        entries.put(key, entry);
      }
    });
    return new SegmentListing(entries, 0);
  }

  /** Whether this node evicts passivated children from the heap. All reads still find them, unless they ask otherwise. */
  boolean evicts();

  /** The entries that this node has of one segment. */
  interface Copy {
    /** Reports each later change, once a read can see it. */
    void follow(Follower follower);

    void unfollow(Follower follower);
  }

  /** Learns of the changes of a {@link Copy}, on the thread of the writer. */
  interface Follower {
    void changed(String key);

    /** Any key may have changed. */
    void allChanged();
  }

  /** The copy of a segment from which this node reads at present; empty if it asks others, or {@link #evicts} nothing. */
  default Optional<Copy> ownCopy(int segment) {
    return Optional.empty();
  }

  /** False if this node has a replica that lacks the key. Asks no other node. */
  boolean mayContain(String key);

  /** Copies this node's entries without loading evicted ones, by segment if it evicts. The copies outlast the data grid, until the store closes. */
  default List<Map<String, byte[]>> localSnapshot() {
    Map<String, byte[]> copy = new HashMap<>();
    forEachLocal(copy::put);
    return List.of(copy);
  }

  /** The nodes that currently hold the map. */
  GridView view();

  /** Reports each entry that is written anywhere from now on. May omit the states of children. */
  void observe(Observer observer);

  /** Receives written entries on a thread of the data grid, so it must only pass them to another thread. */
  @FunctionalInterface
  interface Observer {
    void written(String key, byte[] entry);
  }
}
