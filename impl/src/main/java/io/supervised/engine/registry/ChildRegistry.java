package io.supervised.engine.registry;

import static java.util.Objects.requireNonNull;

import io.supervised.StateUnavailableException;
import io.supervised.engine.codec.NewerStateException;
import io.supervised.engine.core.GridView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores the entries of children in the data grid, and answers queries from them. Thread-safe.
 *
 * <p>With an {@link #archive}, the data grid may lack a passivated child or, after a merge, have an outdated copy of it. A query then reads the row
 * if the data grid has no entry, and a read for a decision takes the newer of the two. Both read the data grid first, because it drops an entry
 * only after the row is committed. They throw {@link StateUnavailableException} if the database cannot answer.
 */
public final class ChildRegistry implements AutoCloseable {

  private static final long ENTRY_OVERHEAD = 150;

  private final RegistryWriter writer;
  private final OrphanedStates orphans = new OrphanedStates();
  private volatile @Nullable ReplicatedMap map;
  private volatile Optional<ArchiveReader> archive = Optional.empty();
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
    archive = replicated.archive().map(ArchiveReader::new);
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

  /** Present once the registry is open, if its store is a database that every acknowledged write has reached. */
  public Optional<ArchiveReader> archive() {
    return archive;
  }

  /** Creates the evictor of a segment. Requires an {@link #archive}. */
  public GridEvictor evictorOf(int segment) {
    ReplicatedMap replicated = requireNonNull(map, "not open");
    return new GridEvictor(replicated, replicated.archive().orElseThrow(), segment);
  }

  private Map<String, byte[]> rows(Collection<String> keys) {
    return archive.map(reader -> reader.read(keys)).orElse(Map.of());
  }

  /** Queues an entry for writing, unless a newer entry of the child is queued or the entry is a placeholder for an unreadable one. */
  public void put(String child, ChildEntry entry) {
    if (!entry.isUnreadable()) {
      writer.put(child, entry);
    }
  }

  /**
   * As {@link #put}, but faster while the data grid is stable. For the holder, which must pass the entries of a child in order.
   *
   * @param isNext whether it is a state whose previous version this node has written while the child has been running. That write has waited for any
   *     removal of the key by a node of the previous release.
   */
  public void putDirectly(String key, ChildEntry entry, boolean isNext) {
    if (!entry.isUnreadable()) {
      writer.putDirectly(key, entry, isNext);
    }
  }

  /** The entry under a {@link RegistryKey}; empty if there is none, or if it is in the format of a newer version. */
  public Optional<ChildEntry> entry(String key) {
    return Optional.ofNullable(stateFrame(key)).flatMap(frame -> EntryCodec.read(key, frame));
  }

  /** As {@code entry}, from the data grid alone. */
  Optional<ChildEntry> gridEntry(String key) {
    return gridFrame(key).flatMap(frame -> EntryCodec.read(key, frame));
  }

  private Optional<byte[]> gridFrame(String key) {
    ReplicatedMap replicated = map;
    return Optional.ofNullable(replicated == null ? null : replicated.get(key));
  }

  /** The current entries of some keys of one segment, with placeholders for those in the format of a newer version. */
  public Map<String, ChildEntry> current(Collection<String> keys, TombstoneHorizon horizon) {
    return current(keys, horizon, null);
  }

  /**
   * The same for children that may be about to start.
   *
   * @param stateRows receives, by the key of the child, the state rows that the same query has read from the archive
   */
  public Map<String, ChildEntry> current(
      Collection<String> keys,
      TombstoneHorizon horizon,
      @Nullable BiConsumer<String, Optional<byte[]>> stateRows) {
    Map<String, ChildEntry> entries = new HashMap<>();
    for (String key : keys) {
      currentInGrid(key).ifPresent(entry -> entries.put(key, entry));
    }
    if (archive.isPresent()) {
      List<String> wanted = new ArrayList<>(keys);
      keys.stream()
          .filter(key -> stateRows != null || !entries.containsKey(key))
          .map(RegistryKey::stateOf)
          .forEach(wanted::add);
      Map<String, byte[]> rows = new HashMap<>(rows(wanted));
      for (String key : keys) {
        byte[] state = rows.remove(RegistryKey.stateOf(key));
        boolean hasEntry = entries.containsKey(key) || rows.containsKey(key);
        orphans.lookedUp(key, hasEntry || state == null || isRestoring() ? null : state, horizon);
        if (stateRows != null) {
          stateRows.accept(key, Optional.ofNullable(state));
        }
      }
      merge(entries, rows, horizon);
    }
    return entries;
  }

  /** A restore writes a state before its entry. */
  private boolean isRestoring() {
    return RestoreMarker.in(this).filter(marker -> !marker.complete()).isPresent();
  }

  /** The reason why a name that {@link #current} has not found must not be taken for a new one, if there is any. Never blocks. */
  public Optional<StateUnavailableException> lostEntry(String key) {
    return orphans.contains(key)
        ? Optional.of(RegistryLog.LOG.entryRowMissing(RegistryKey.name(key)))
        : Optional.empty();
  }

  /** The same for one key, from the data grid alone. */
  public Optional<ChildEntry> currentInGrid(String key) {
    return currentFrame(key).map(frame -> EntryCodec.readOrUnreadable(key, frame));
  }

  /** Updates the entries that were just read from the data grid with the newer rows of some keys. Changes nothing if it throws. */
  public void mergeRows(
      Map<String, ChildEntry> entries, Collection<String> keys, TombstoneHorizon horizon) {
    if (archive.isPresent()) {
      merge(entries, rows(keys), horizon);
    }
  }

  private void merge(
      Map<String, ChildEntry> entries, Map<String, byte[]> rows, TombstoneHorizon horizon) {
    entries
        .entrySet()
        .removeIf(
            each -> ArchiveReader.covers(each.getKey()) && horizon.hidesCopy(each.getValue()));
    rows.forEach((key, frame) -> {
      ChildEntry row = EntryCodec.readOrUnreadable(key, frame);
      ChildEntry copy = entries.get(key);
      if (copy == null || row.isNewerThan(copy)) {
        entries.put(key, row);
        if (copy != null && !RegistryKey.isState(key)) {
          put(key, row); // or queries would keep finding the outdated copy
        }
      }
    });
  }

  private Optional<byte[]> currentFrame(String key) {
    return guard.read(key, () -> gridFrame(key));
  }

  /** As {@link #in}, but with every acknowledged write; see {@link ReplicaGuard#read}. */
  public Map<String, ChildEntry> currentIn(int segment) {
    Map<String, ChildEntry> rows = rowsIn(segment, List.of());
    return overlay(rows, guard.read(segment, () -> list(segment, true)));
  }

  /** The entry of a name, in whichever segment it was placed. */
  public Optional<ChildEntry> of(String child) {
    return new ChildLocator(this, child)
        .locate()
        .map(ChildLocator.Location::entry)
        .orElseGet(() -> Optional.ofNullable(rows(List.of(child)).get(child))
            .flatMap(row -> EntryCodec.read(child, row)));
  }

  /** As {@link #of}, for a caller that has no use for a passivated child. Never reads the archive. */
  public Optional<ChildEntry> ofUnarchived(String child) {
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
    return currentState(key, false).entry();
  }

  /**
   * The state of a child.
   *
   * @param archived whether the archive is known to have it
   */
  public record CurrentState(Optional<ChildEntry> entry, boolean archived) {}

  /**
   * As {@link #stateEntry}.
   *
   * @param required whether the entry of the child records that it {@linkplain SupervisionHistory#hasState has a state}
   * @throws StateUnavailableException if a required state is missing
   */
  public CurrentState currentState(String key, boolean required) {
    String stateKey = RegistryKey.stateOf(key);
    return currentState(
        key, required, () -> Optional.ofNullable(rows(List.of(stateKey)).get(stateKey)));
  }

  /** The same with a row that may have been read before. */
  public CurrentState currentState(
      String key, boolean required, Supplier<Optional<byte[]>> stateRow) {
    Optional<ChildEntry> copy = gridState(key);
    Optional<ChildEntry> row =
        stateRow.get().map(frame -> decodeState(RegistryKey.stateOf(key), frame));
    if (required && copy.isEmpty() && row.isEmpty()) {
      throw RegistryLog.LOG.stateRowMissing(RegistryKey.name(key));
    }
    boolean archived = row.isPresent() && (copy.isEmpty() || !copy.get().isNewerThan(row.get()));
    return new CurrentState(archived ? row : copy, archived);
  }

  /** As {@link #stateEntry}, from the data grid alone. */
  public Optional<ChildEntry> gridState(String key) {
    String stateKey = RegistryKey.stateOf(key);
    return currentFrame(stateKey).map(frame -> decodeState(stateKey, frame));
  }

  private static ChildEntry decodeState(String key, byte[] frame) {
    return EntryCodec.read(key, frame).orElseThrow(NewerStateException::unknownFormat);
  }

  /**
   * The tombstone horizon of a segment.
   *
   * @param keyOf gives the key of a name in that segment
   */
  public TombstoneHorizon horizon(UnaryOperator<String> keyOf) {
    return horizonAt(keyOf.apply(TombstoneHorizon.NAME))
        .and(horizonAt(keyOf.apply(TombstoneHorizon.RESIDENT_NAME)));
  }

  private TombstoneHorizon horizonAt(String key) {
    return gridEntry(RegistryKey.stateOf(key))
        .map(TombstoneHorizon::of)
        .orElse(TombstoneHorizon.NONE);
  }

  /**
   * Removes names that a horizon hides, with their states. May block briefly. An entry that cannot be removed stays hidden.
   *
   * @return the keys that it has skipped, because the data grid is busy
   */
  public List<String> purge(List<String> keys, TombstoneHorizon horizon)
      throws InterruptedException {
    ReplicatedMap replicated = map;
    if (replicated == null) {
      return List.of();
    }
    List<String> skipped = new EntryPurger(replicated, horizon).remove(keys);
    archive.ifPresent(
        reader -> reader.purge(keys.stream().filter(RegistryKey::isPage).toList(), horizon));
    return skipped;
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

  /** One of {@link #states}, or its row in the archive; null if there is none. */
  public byte @Nullable [] stateFrame(String key) {
    Optional<byte[]> copy = gridFrame(key);
    return copy.isPresent() ? copy.get() : rows(List.of(key)).get(key);
  }

  /** Visits the entries of all names, with their {@link RegistryKey}s. */
  public void forEach(BiConsumer<String, ChildEntry> action) {
    forEach(List.of(), action);
  }

  /** The same for a caller that selects some beans, as with {@link #in}. */
  public void forEach(Collection<String> beans, BiConsumer<String, ChildEntry> action) {
    if (archive.filter(ArchiveReader::isIndexed).isEmpty()) {
      listAll(true, action);
      return;
    }
    for (int segment = 0; segment < requireNonNull(map).segmentCount(); segment++) {
      Map<String, ChildEntry> entries = in(segment, beans);
      entries.values().removeIf(ChildEntry::isUnreadable);
      entries.forEach(action);
    }
  }

  /** Runs one of the counts of the archive; empty without an indexed archive. */
  public <T> Optional<T> countIndexed(Function<EntryArchive, T> count) {
    return archive.flatMap(reader -> reader.count(count));
  }

  /** As {@code forEach}, without evicted and archived children, all of which are passivated. Returns the number of evicted ones. */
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

  /**
   * All entries of a segment except states, by {@link RegistryKey}, with placeholders for those in the format of a newer version.
   *
   * @param beans unless empty, the archived children of other beans are not read
   */
  public Map<String, ChildEntry> in(int segment, Collection<String> beans) {
    Map<String, ChildEntry> rows = rowsIn(segment, beans);
    return overlay(rows, list(segment, true));
  }

  /**
   * As {@link #in}, for one page of a listing that visits the segments in ascending order. If each selected child is on the page, the archive
   * needs at most three statements.
   *
   * @param prefix as for {@link EntryArchive#entriesFrom}
   * @param continues whether the page follows another one
   */
  public IntFunction<Map<String, ChildEntry>> forPage(
      Collection<String> beans, String prefix, int size, boolean continues) {
    if (archive.filter(ArchiveReader::isIndexed).isEmpty()) {
      return segment -> in(segment, beans);
    }
    PageRows rows = new PageRows(archive.orElseThrow(), beans, prefix, size, continues);
    return segment -> overlay(rows.in(segment), list(segment, true));
  }

  /** Precedes the read of the data grid, which keeps a child for minutes after its passivation. */
  private Map<String, ChildEntry> rowsIn(int segment, Collection<String> beans) {
    return archive.map(reader -> reader.entries(segment, beans)).orElse(Map.of());
  }

  private static Map<String, ChildEntry> overlay(
      Map<String, ChildEntry> rows, SegmentListing listing) {
    Map<String, ChildEntry> entries = listing.decoded();
    rows.forEach(
        (key, row) -> entries.merge(key, row, (copy, same) -> row.isNewerThan(copy) ? row : copy));
    return entries;
  }

  /** Visits the entries and states that the data grid has in a segment, undecoded. */
  public void forEachFrameIn(int segment, BiConsumer<String, byte[]> action) {
    requireNonNull(map, "not open").forEachIn(segment, action);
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

  /** Whether passivated children leave the heap, for a file or for the archive. */
  public boolean evicts() {
    ReplicatedMap replicated = map;
    return replicated != null && (replicated.evicts() || archive.isPresent());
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
