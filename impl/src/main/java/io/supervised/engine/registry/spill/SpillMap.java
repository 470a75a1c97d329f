package io.supervised.engine.registry.spill;

import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.ReplicatedMap.Follower;
import io.supervised.engine.registry.SegmentListing;
import io.supervised.engine.registry.SetView;
import java.io.IOException;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Registry entries, each of which is either resident in the heap or evicted to a {@link SpillFile}. An entry that the file cannot take stays
 * resident. Reading a damaged one throws {@link java.io.UncheckedIOException}, so it is never taken for absent.
 *
 * <p>Thread-safe. An iterator holds one page in the heap, and returns each key that exists throughout exactly once.
 */
public final class SpillMap extends AbstractMap<String, byte[]> implements ReplicatedMap.Copy {

  /** The number of groups into which {@link #bucket} divides the keys. */
  static final int BUCKETS = 1 << 16;

  private static final int HASHES = 1 << SpillTable.HASH_BITS;
  private static final int PAGE_BYTES = 256 << 10;
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  private final SpillFile file;

  /** Differs between maps, because inserting keys in the order of their hashes would take quadratic time. */
  private final long seed;

  private final Map<String, byte[]> resident = new ConcurrentHashMap<>();

  /** Separate tables, so that a listing of children reads no state. */
  private SpillTable children;

  private SpillTable states;
  private long allowance;
  private List<Follower> followers = List.of();

  /**
   * Creates an empty map.
   *
   * @param allowance how many bytes {@link #put} keeps resident before it starts to evict
   */
  public SpillMap(SpillFile file, long allowance) {
    this(file, ThreadLocalRandom.current().nextLong(), new SpillTable(file), new SpillTable(file));
    this.allowance = allowance;
  }

  private SpillMap(SpillFile file, long seed, SpillTable children, SpillTable states) {
    this.file = file;
    this.seed = seed;
    this.children = children;
    this.states = states;
  }

  /** An empty map that can {@linkplain #adopt adopt} another one of the same file and segment. */
  static SpillMap ofSegment(SpillFile file, int segment, long allowance) {
    SpillMap map = new SpillMap(
        file, file.seed + segment * GOLDEN_RATIO, new SpillTable(file), new SpillTable(file));
    map.allowance = allowance;
    return map;
  }

  /**
   * Moves the entries of another map of this segment into this one, without reading its evicted ones. Of two versions the newer one stays.
   *
   * @param superseded receives the entries of the other map for which this one has a newer version
   */
  synchronized void adopt(SpillMap other, BiConsumer<String, byte[]> superseded) {
    if (other.seed != seed) {
      throw new IllegalArgumentException("the maps belong to different segments");
    }
    synchronized (other) {
      forEach((key, entry) -> {
        byte[] stored = other.get(key);
        if (stored == null || EntryCodec.isNewer(entry, stored)) {
          other.set(key, entry, !resident.containsKey(key));
          if (stored != null) {
            superseded.accept(key, stored);
          }
        }
      });
      children = other.children;
      states = other.states;
      resident.keySet().retainAll(other.resident.keySet());
      resident.putAll(other.resident);
      other.children = new SpillTable(file);
      other.states = new SpillTable(file);
      other.resident.clear();
    }
    followers.forEach(Follower::allChanged);
  }

  /** Moves the entries of some {@linkplain #bucket buckets} to another map, and reads no others. */
  synchronized void moveTo(SpillMap other, BitSet buckets) {
    List<String> moved = new ArrayList<>();
    Consumer<Map.Entry<String, byte[]>> move = entry -> {
      other.put(entry.getKey(), entry.getValue());
      moved.add(entry.getKey());
    };
    resident.entrySet().stream()
        .filter(entry -> buckets.get(bucket(entry.getKey())))
        .forEach(move);
    tables().forEach(table -> table.read(hash -> buckets.get(hash % BUCKETS), move));
    moved.forEach(this::remove);
  }

  /** Returns an independent copy, without reading or writing the file. */
  public synchronized SpillMap snapshot() {
    SpillMap copy = new SpillMap(file, seed, children.snapshot(), states.snapshot());
    copy.resident.putAll(resident);
    return copy;
  }

  @Override
  public byte @Nullable [] get(Object key) {
    byte[] value = resident.get(key);
    return value == null && key instanceof String name ? find(name) : value;
  }

  private synchronized byte @Nullable [] find(String key) {
    byte[] value = resident.get(key); // it may have become resident meanwhile
    return value == null ? table(key).get(hash(key), key) : value;
  }

  @Override
  public boolean containsKey(Object key) {
    return get(key) != null;
  }

  @Override
  public synchronized byte @Nullable [] put(String key, byte[] value) {
    byte[] previous = get(key);
    allowance -= value.length;
    set(key, value, allowance < 0);
    return previous;
  }

  @Override
  public synchronized void follow(Follower follower) {
    followers = Stream.concat(followers.stream(), Stream.of(follower)).toList();
  }

  @Override
  public synchronized void unfollow(Follower follower) {
    followers = followers.stream().filter(other -> !other.equals(follower)).toList();
  }

  private void changed(String key) {
    for (Follower follower : followers) {
      follower.changed(key);
    }
  }

  synchronized void set(String key, byte[] value, boolean evict) {
    if (evict && spill(key, value)) {
      resident.remove(key);
    } else if (resident.replace(key, value) == null) {
      table(key).remove(hash(key), key, any -> true);
      resident.put(key, value);
    }
    changed(key);
  }

  private boolean spill(String key, byte[] value) {
    if (!file.isWritable()) {
      return false;
    }
    try {
      table(key).put(hash(key), key, value);
      return true;
    } catch (IOException reportedByTheFile) {
      return false;
    }
  }

  @Override
  public byte @Nullable [] remove(Object key) {
    return key instanceof String name ? removeIf(name, any -> true) : null;
  }

  /** Compares the values by their content. */
  @Override
  public boolean remove(Object key, Object value) {
    return key instanceof String name
        && value instanceof byte[] expected
        && removeIf(name, present -> Arrays.equals(present, expected)) != null;
  }

  private synchronized byte @Nullable [] removeIf(String key, Predicate<byte[]> test) {
    byte[] value = resident.get(key);
    byte[] removed = value == null
        ? table(key).remove(hash(key), key, test)
        : test.test(value) ? resident.remove(key) : null;
    changed(key);
    return removed;
  }

  /** Also frees the space in the file. */
  @Override
  public synchronized void clear() {
    followers.forEach(Follower::allChanged);
    resident.clear();
    children.release();
    states.release();
    children = new SpillTable(file);
    states = new SpillTable(file);
  }

  @Override
  public synchronized int size() {
    return resident.size() + children.size() + states.size();
  }

  /** Drops all replaced and removed records. */
  synchronized void compact() {
    tables().forEach(table -> table.compactAbove(0));
  }

  synchronized long digest() {
    return EntryDigest.of(resident) + children.digest() + states.digest();
  }

  Map<String, byte[]> resident() {
    return resident;
  }

  public synchronized void forEachResident(BiConsumer<String, byte[]> action) {
    resident.forEach(action);
  }

  /** Lists the entries that are not states. */
  public synchronized SegmentListing list(boolean withEvicted) {
    Map<String, byte[]> entries = new HashMap<>(resident);
    entries.keySet().removeIf(RegistryKey::isState);
    if (withEvicted) {
      children.read(0, HASHES, entry -> entries.put(entry.getKey(), entry.getValue()));
    }
    return new SegmentListing(entries, withEvicted ? 0 : children.size());
  }

  /** Visits at least the entries that another map lacks. Cheap if both are snapshots of one map. The other must not change meanwhile. */
  public synchronized void forEachNotIn(SpillMap other, BiConsumer<String, byte[]> action) {
    resident.forEach(action);
    children.readUnshared(other.children, entry -> action.accept(entry.getKey(), entry.getValue()));
    states.readUnshared(other.states, entry -> action.accept(entry.getKey(), entry.getValue()));
  }

  /**
   * Visits the entries in the order in which they were evicted, which reads the file sequentially. Meanwhile, entries may be removed, but none may
   * be written.
   */
  public void forEachInFileOrder(BiConsumer<String, byte[]> action) {
    resident.forEach(action);
    for (SpillTable table : tables()) {
      for (long slot : locked(table::inFileOrder)) {
        Map.Entry<String, byte[]> entry = locked(() -> table.remaining(slot));
        if (entry != null) {
          action.accept(entry.getKey(), entry.getValue());
        }
      }
    }
  }

  private synchronized List<SpillTable> tables() {
    return List.of(children, states);
  }

  private synchronized <T extends @Nullable Object> T locked(Supplier<T> read) {
    return read.get();
  }

  @Override
  public Set<Map.Entry<String, byte[]>> entrySet() {
    return SetView.of(() -> new PageIterator(List.of(this)), this::size);
  }

  /** Returns the first hash of the next page. */
  private synchronized int readPage(int from, Queue<Map.Entry<String, byte[]>> page) {
    long pages = 1 + (children.bytes() + states.bytes()) / PAGE_BYTES;
    int to = (int) Math.min(HASHES, from + 1 + HASHES / pages);
    resident.forEach((key, value) -> {
      int hash = hash(key);
      if (hash >= from && hash < to) {
        page.add(Map.entry(key, value));
      }
    });
    children.read(from, to, page::add);
    states.read(from, to, page::add);
    return to;
  }

  private SpillTable table(String key) {
    return RegistryKey.isState(key) ? states : children;
  }

  /** The same on all nodes. */
  static int bucket(String key) {
    return hash(key, 0) % BUCKETS;
  }

  private int hash(String key) {
    return hash(key, seed) / BUCKETS * BUCKETS + bucket(key);
  }

  private static int hash(String key, long seed) {
    long hash = seed;
    for (int at = 0; at < key.length(); at++) {
      hash = (hash ^ key.charAt(at)) * GOLDEN_RATIO;
      hash ^= hash >>> Integer.SIZE;
    }
    return (int) ((hash * GOLDEN_RATIO) >>> (Long.SIZE - SpillTable.HASH_BITS));
  }

  /** Reads one map after the other, with one page on the heap, which a flattened stream would exceed. */
  static final class PageIterator implements Iterator<Map.Entry<String, byte[]>> {

    private final Queue<Map.Entry<String, byte[]>> page = new ArrayDeque<>();
    private final Queue<SpillMap> maps;
    private int from;

    PageIterator(List<SpillMap> maps) {
      this.maps = new ArrayDeque<>(maps);
    }

    @Override
    public boolean hasNext() {
      while (page.isEmpty() && !maps.isEmpty()) {
        from = maps.element().readPage(from, page);
        if (from == HASHES) {
          maps.remove();
          from = 0;
        }
      }
      return !page.isEmpty();
    }

    @Override
    public Map.Entry<String, byte[]> next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return page.remove();
    }
  }
}
