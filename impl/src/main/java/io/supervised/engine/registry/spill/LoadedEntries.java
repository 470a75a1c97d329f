package io.supervised.engine.registry.spill;

import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.SetView;
import java.util.AbstractMap;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The newest entry of each key that a starting node has read from its store. The entries that the data grid would evict, those of passivated
 * children and the states, are kept by segment, so that a replica can adopt them without reading them again. Thread-safe; it may exceed the heap.
 */
public final class LoadedEntries extends AbstractMap<String, byte[]> {

  /** How many bytes of each kind of entries stay in the heap; the rest goes to the spill file. */
  private static final int RESIDENT_BYTES = 256 << 10;

  private static final int RESIDENT_BYTES_OF_SEGMENT = 1 << 10;

  private final SpillFile file;
  private final ToIntFunction<String> segmentOfKey;
  private final Map<Integer, SpillMap> evictable = new TreeMap<>();
  private final SpillMap others;
  private final long[] digests = new long[SpillMap.BUCKETS];
  private long bytes;

  public LoadedEntries(SpillFile file, ToIntFunction<String> segmentOfKey) {
    this(file, segmentOfKey, new SpillMap(file, RESIDENT_BYTES));
  }

  private LoadedEntries(SpillFile file, ToIntFunction<String> segmentOfKey, SpillMap others) {
    this.file = file;
    this.segmentOfKey = segmentOfKey;
    this.others = others;
  }

  /** Adds an entry unless its key has one that is at least as new. */
  public synchronized void add(String key, byte[] entry) {
    SpillMap segment = segmentOf(key);
    byte[] inSegment = segment.get(key);
    byte[] present = inSegment == null ? others.get(key) : inSegment;
    if (!EntryCodec.isNewer(entry, present)) {
      return;
    }
    boolean evicts = isEvictable(key, entry);
    (evicts ? segment : others).put(key, entry);
    if (present != null && evicts != (inSegment != null)) {
      (evicts ? others : segment).remove(key);
    }
    digests[SpillMap.bucket(key)] +=
        EntryDigest.of(key, evicts ? entry : null) - EntryDigest.of(key, inSegment);
    bytes += present == null ? key.length() + entry.length : entry.length - present.length;
  }

  private static boolean isEvictable(String key, byte[] entry) {
    return !RegistryKey.isInternal(key)
        && (RegistryKey.isState(key)
            || (RegistryKey.segment(key).isEmpty() && Spiller.isPassivated(key, entry)));
  }

  private synchronized SpillMap segmentOf(String key) {
    return evictable.computeIfAbsent(
        segmentOfKey.applyAsInt(key),
        segment -> SpillMap.ofSegment(file, segment, RESIDENT_BYTES_OF_SEGMENT));
  }

  /** The approximate size of the added entries, including those that were removed since. */
  public synchronized long bytes() {
    return bytes;
  }

  /** A checksum of the added evictable entries for each group of keys. All nodes group the keys alike. */
  public synchronized long[] digests() {
    return digests.clone();
  }

  /** Excludes groups of keys, given by their index in {@link #digests}, from {@link #moveInto}. */
  public synchronized void exclude(BitSet groups) {
    evictable.values().forEach(segment -> segment.moveTo(others, groups));
  }

  /**
   * Moves the evictable entries of a segment into this node's replica of it. An entry of which the replica has a newer version stays here.
   *
   * @param replica one of {@link Spiller#initialSegment}
   * @return the moved entries
   */
  public synchronized Optional<SpillMap> moveInto(int segment, SpillMap replica) {
    return Optional.ofNullable(evictable.get(segment)).map(loaded -> {
      SpillMap moved = loaded.snapshot();
      replica.adopt(loaded, others::put);
      return moved;
    });
  }

  /** Returns an independent copy without {@link #digests}, and neither reads nor writes the file. */
  public synchronized LoadedEntries snapshot() {
    LoadedEntries copy = new LoadedEntries(file, segmentOfKey, others.snapshot());
    evictable.forEach((segment, entries) -> copy.evictable.put(segment, entries.snapshot()));
    copy.bytes = bytes;
    return copy;
  }

  /** Visits at least those entries of a replica's segment that this map lacks. Cheap if the replica has adopted the segment. */
  public void forEachAddedTo(
      int segment, Map<String, byte[]> replica, BiConsumer<String, byte[]> action) {
    SpillMap loaded;
    synchronized (this) {
      loaded = evictable.get(segment);
    }
    if (loaded != null && replica instanceof SpillMap spilling) {
      spilling.forEachNotIn(loaded, action);
    } else {
      replica.forEach(action);
    }
  }

  /** As {@link SpillMap#forEachInFileOrder}. */
  public void forEachInFileOrder(BiConsumer<String, byte[]> action) {
    parts().forEach(part -> part.forEachInFileOrder(action));
  }

  private synchronized List<SpillMap> parts() {
    return Stream.concat(evictable.values().stream(), Stream.of(others)).toList();
  }

  @Override
  public synchronized byte @Nullable [] get(Object key) {
    byte[] entry = key instanceof String name ? segmentOf(name).get(name) : null;
    return entry == null ? others.get(key) : entry;
  }

  @Override
  public boolean containsKey(Object key) {
    return get(key) != null;
  }

  @Override
  public synchronized byte @Nullable [] remove(Object key) {
    byte[] entry = key instanceof String name ? segmentOf(name).remove(name) : null;
    return entry == null ? others.remove(key) : entry;
  }

  /** Compares the values by their content. */
  @Override
  public synchronized boolean remove(Object key, Object value) {
    return key instanceof String name
        && (segmentOf(name).remove(name, value) || others.remove(name, value));
  }

  /** Also frees the space in the file. */
  @Override
  public void clear() {
    parts().forEach(SpillMap::clear);
  }

  @Override
  public Set<Map.Entry<String, byte[]>> entrySet() {
    return SetView.of(
        () -> new SpillMap.PageIterator(parts()),
        () -> parts().stream().mapToInt(SpillMap::size).sum());
  }
}
