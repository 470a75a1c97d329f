package io.supervised.engine.registry;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.NewerStateException;
import io.supervised.engine.core.GridView;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Stores the entries of children in the data grid, and answers queries from them. Thread-safe. */
public final class ChildRegistry implements AutoCloseable {

  private static final long ENTRY_OVERHEAD = 150;

  private final RegistryWriter writer;
  private volatile @Nullable ReplicatedMap map;
  private volatile ReplicaGuard guard = ReplicaGuard.NONE;

  public ChildRegistry(String threadName) {
    this.writer = new RegistryWriter(threadName);
  }

  /**
   * Attaches the map that serves reads and writes.
   *
   * @param listener receives the outcome of each write
   */
  public void open(ReplicatedMap replicated, WriteListener listener) {
    map = replicated;
    writer.open(replicated, guard.guarding(listener));
  }

  /** Guards all writes, and the reads from which children start. Listings stay unguarded. Must be called before {@link #open}. */
  public void guardWith(ReplicaGuard replicas) {
    guard = replicas;
  }

  public ReplicaGuard guard() {
    return guard;
  }

  public boolean isOpen() {
    return map != null;
  }

  /** Queues an entry for writing, unless a newer entry of the child is queued or the entry is a placeholder for an unreadable one. */
  public void put(String child, ChildEntry entry) {
    if (!entry.isUnreadable()) {
      writer.put(child, entry);
    }
  }

  /** The entry under a {@link RegistryKey}; empty if there is none, or if it is in the format of a newer version. */
  public Optional<ChildEntry> entry(String key) {
    ReplicatedMap replicated = map;
    byte[] frame = replicated == null ? null : replicated.get(key);
    return frame == null ? Optional.empty() : EntryCodec.read(key, frame);
  }

  /** As {@code entry}, but returns a placeholder for an entry in the format of a newer version. */
  public Optional<ChildEntry> entryOrUnreadable(String key) {
    return currentFrame(key).map(frame -> EntryCodec.readOrUnreadable(key, frame));
  }

  private Optional<byte[]> currentFrame(String key) {
    return guard.read(key, () -> Optional.ofNullable(stateFrame(key)));
  }

  /** As {@link #in}, but with every acknowledged write; see {@link ReplicaGuard#read}. */
  public Map<String, ChildEntry> currentIn(int segment) {
    return guard.read(segment, () -> in(segment));
  }

  /** The entry of a name, in whichever segment it was placed. */
  public Optional<ChildEntry> of(String child) {
    return new ChildLocator(this, child).locate().flatMap(ChildLocator.Location::entry);
  }

  /** The segment in which a name was placed; empty if it never was. */
  public OptionalInt segmentOf(String child) {
    return new ChildLocator(this, child)
        .locate()
        .map(ChildLocator.Location::segment)
        .orElse(OptionalInt.empty());
  }

  /**
   * The saved state of the child with the given key, if any.
   *
   * @throws NewerStateException if it is in the format of a newer version
   */
  public Optional<DesiredState.SavedState> state(String key) {
    return stateEntry(key)
        .map(entry -> entry.desired() instanceof DesiredState.SavedState kept ? kept : null);
  }

  /** As {@link #state}, with its version. */
  public Optional<ChildEntry> stateEntry(String key) {
    String stateKey = RegistryKey.stateOf(key);
    return currentFrame(stateKey)
        .map(frame ->
            EntryCodec.read(stateKey, frame).orElseThrow(NewerStateException::unknownFormat));
  }

  /**
   * The tombstone horizon of a segment.
   *
   * @param key the key of {@link TombstoneHorizon#NAME} in that segment
   */
  public TombstoneHorizon horizon(String key) {
    return entry(RegistryKey.stateOf(key)).map(TombstoneHorizon::of).orElse(TombstoneHorizon.NONE);
  }

  /**
   * Removes names that a horizon hides, with their states. May block briefly. An entry that cannot be removed stays hidden, and is removed
   * later.
   */
  public void purge(Collection<String> keys, TombstoneHorizon horizon) throws InterruptedException {
    ReplicatedMap replicated = map;
    if (replicated != null) {
      new EntryPurger(replicated, horizon).remove(keys);
    }
  }

  /** All encoded states, by {@link RegistryKey}. A node that evicts returns a {@link StateSnapshot} of its own replicas. */
  public Map<String, byte[]> states() {
    Map<String, byte[]> states = new HashMap<>();
    ReplicatedMap replicated = map;
    if (replicated != null && replicated.evicts()) {
      return new StateSnapshot(replicated.localSnapshot());
    } else if (replicated != null) {
      replicated.forEach((key, frame) -> {
        if (RegistryKey.isState(key)) {
          states.put(key, frame);
        }
      });
    }
    return states;
  }

  /** One of {@link #states}; null if there is none. */
  public byte @Nullable [] stateFrame(String key) {
    ReplicatedMap replicated = map;
    return replicated == null ? null : replicated.get(key);
  }

  /** Visits the entries of all names, with their {@link RegistryKey}s. */
  public void forEach(BiConsumer<String, ChildEntry> action) {
    listAll(true, action);
  }

  /** As {@code forEach}, without evicted children, all of which are passivated. Returns their number. */
  public long forEachResident(BiConsumer<String, ChildEntry> action) {
    return listAll(false, action);
  }

  private long listAll(boolean withEvicted, BiConsumer<String, ChildEntry> action) {
    ReplicatedMap replicated = map;
    return replicated == null
        ? 0
        : replicated.listAll(
            withEvicted,
            (key, frame) ->
                EntryCodec.read(key, frame).ifPresent(entry -> action.accept(key, entry)));
  }

  /** All entries of a segment except states, by {@link RegistryKey}, with placeholders for those in the format of a newer version. */
  public Map<String, ChildEntry> in(int segment) {
    return list(segment, true).decoded();
  }

  public SegmentListing list(int segment, boolean withEvicted) {
    ReplicatedMap replicated = map;
    return replicated == null
        ? new SegmentListing(Map.of(), 0)
        : replicated.list(segment, withEvicted);
  }

  /** Estimates the memory that this node's own copies of entries take, by scanning them. */
  public long localBytes() {
    LongAdder bytes = new LongAdder();
    requireNonNull(map, "not open")
        .forEachLocal((key, frame) -> bytes.add(ENTRY_OVERHEAD + key.length() + frame.length));
    return bytes.sum();
  }

  /** As {@link ReplicatedMap#evicts}. */
  public boolean evicts() {
    ReplicatedMap replicated = map;
    return replicated != null && replicated.evicts();
  }

  /** As {@link ReplicatedMap#mayContain}. */
  public boolean mayContain(String key) {
    return requireNonNull(map, "not open").mayContain(key);
  }

  public GridView view() {
    return requireNonNull(map, "not open").view();
  }

  public SharedSignal signal(String name) {
    return new SharedSignal(requireNonNull(map, "not open"), name, System::nanoTime);
  }

  /**
   * Registers a watcher for subsequent changes to children on any node.
   *
   * @param nameFilter selects the names to watch
   * @param watcher receives a name and its entry, on a thread of the data grid
   */
  public void watch(Predicate<String> nameFilter, BiConsumer<String, ChildEntry> watcher) {
    requireNonNull(map, "not open").observe((key, frame) -> {
      String name = RegistryKey.name(key);
      if (!RegistryKey.isState(key) && nameFilter.test(name)) {
        EntryCodec.read(key, frame)
            .filter(ChildEntry::describesChild)
            .ifPresent(entry -> watcher.accept(name, entry));
      }
    });
  }

  /** Drops the pending writes, because this node is about to leave. */
  @Override
  public void close() {
    writer.close();
  }
}
