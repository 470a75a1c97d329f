package io.supervised.engine.registry;

import static java.util.Objects.requireNonNull;

import io.supervised.StateUnavailableException;
import io.supervised.engine.codec.NewerStateException;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.member.GridView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the entries and states of children. Each read names its {@link Consistency}. Thread-safe.
 *
 * <p>With an {@link #archive}, the data grid may lack a passivated child or, after a merge, have an outdated copy of it. A read of both begins with the
 * data grid, because that drops an entry only after the row is committed. It throws {@link StateUnavailableException} if the database cannot answer.
 */
public final class ChildRegistry implements AutoCloseable {

  private final Committer committer;
  private final HolderReader holderReader = new HolderReader(this);
  private volatile @Nullable ReplicatedMap map;
  private volatile Optional<ArchiveReader> archive = Optional.empty();
  private volatile ReplicaGuard guard = ReplicaGuard.NONE;

  public ChildRegistry(String threadName) {
    this.committer = new Committer(threadName);
  }

  /**
   * Attaches the map that serves reads and writes.
   *
   * @param listener receives the outcome of each write
   */
  public void open(ReplicatedMap replicated, CommitTargets targets, WriteListener listener) {
    archive = replicated.archive().map(ArchiveReader::new);
    map = replicated;
    committer.open(replicated, targets, guard, listener);
  }

  /** Guards all writes, and the reads that must be complete. Must be called before {@link #open}. */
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

  /** Creates the archiver of a segment. Requires an {@link #archive}. */
  public Archiver archiverOf(int segment) {
    ReplicatedMap replicated = requireNonNull(map, "not open");
    return new Archiver(replicated, replicated.archive().orElseThrow(), segment);
  }

  Map<String, byte[]> rows(Collection<String> keys) {
    return archive.map(reader -> reader.read(keys)).orElse(Map.of());
  }

  /** Queues an entry for writing, unless a newer entry of the child is queued or the entry is a placeholder for an unreadable one. */
  public void put(String child, ChildEntry entry) {
    if (!entry.isUnreadable()) {
      committer.commitThroughGrid(child, entry);
    }
  }

  /** Writes a holder's entry to the {@link #archive} alone, as {@link EntryArchive#insert} does. */
  public CompletionStage<Boolean> putInArchive(String key, ChildEntry entry) {
    committer.announce(key, entry);
    return requireNonNull(map, "not open")
        .archive()
        .orElseThrow()
        .insert(key, EntryCodec.of(entry));
  }

  /** Commits the writes of a segment's holder. */
  public Committer committer() {
    return committer;
  }

  /** The undecoded entry or state under a {@link RegistryKey}. */
  public Optional<byte[]> readFrame(String key, Consistency consistency) {
    Optional<byte[]> copy =
        consistency.inSync ? guard.read(key, () -> gridFrame(key)) : gridFrame(key);
    if (!consistency.readsArchive || (copy.isPresent() && !consistency.inSync)) {
      return copy;
    }
    byte[] row = rows(List.of(key)).get(key);
    return row == null || (copy.isPresent() && EntryCodec.isNewer(copy.get(), row))
        ? copy
        : Optional.of(row);
  }

  /**
   * The entry under a {@link RegistryKey}. One in the format of a newer release counts as missing, unless the read is in sync: a decision may follow
   * from that, so it returns a {@linkplain ChildEntry#isUnreadable placeholder}.
   */
  public Optional<ChildEntry> read(String key, Consistency consistency) {
    return readFrame(key, consistency)
        .flatMap(frame -> consistency.inSync
            ? Optional.of(EntryCodec.readOrUnreadable(key, frame))
            : EntryCodec.read(key, frame));
  }

  /**
   * The state of the child with a {@link RegistryKey}, with its version.
   *
   * @throws NewerStateException if it is in the format of a newer release
   */
  public Optional<ChildEntry> readState(String key, Consistency consistency) {
    String stateKey = RegistryKey.stateOf(key);
    return readFrame(stateKey, consistency).map(frame -> decodeState(stateKey, frame));
  }

  /** The acknowledged state and ledger of one start of a child, or {@link Snapshot#NONE}. */
  public Snapshot readRecord(String key, UUID startId) {
    Optional<ChildEntry> state = readState(key, Consistency.ACKNOWLEDGED);
    return state.map(saved -> saved.stateOf(startId)).orElse(Snapshot.NONE);
  }

  /** Finds a name in whichever segment it was placed. */
  public ChildLocator locate(String child) {
    return new ChildLocator(this, child);
  }

  /** The reads of whole segments. */
  public RegistryListings listings() {
    return new RegistryListings(this);
  }

  /** The reads from which a holder starts children. */
  public HolderReader forHolder() {
    return holderReader;
  }

  /** Null until the registry is open. */
  @Nullable
  ReplicatedMap map() {
    return map;
  }

  private Optional<byte[]> gridFrame(String key) {
    ReplicatedMap replicated = map;
    return Optional.ofNullable(replicated == null ? null : replicated.get(key));
  }

  static ChildEntry decodeState(String key, byte[] frame) {
    return EntryCodec.read(key, frame).orElseThrow(NewerStateException::unknownFormat);
  }

  /**
   * The tombstone horizon of a segment.
   *
   * @param keyOf gives the key of a name in that segment
   */
  public TombstoneHorizon horizon(UnaryOperator<String> keyOf) {
    return TombstoneHorizon.read(
        name -> read(RegistryKey.stateOf(keyOf.apply(name)), Consistency.CACHED));
  }

  /**
   * Removes names that a horizon hides, with their states. May block briefly. An entry that cannot be removed stays hidden.
   *
   * @return a stage that completes normally, with the keys whose purge must be repeated, for example because the data grid is busy
   */
  public CompletionStage<List<String>> purge(List<String> keys, TombstoneHorizon horizon)
      throws InterruptedException {
    ReplicatedMap replicated = map;
    if (replicated == null) {
      return CompletableFuture.completedStage(List.of());
    }
    CompletionStage<List<String>> rest = new EntryPurger(replicated, archive, horizon).remove(keys);
    archive.ifPresent(
        reader -> reader.purge(keys.stream().filter(RegistryKey::isPage).toList(), horizon));
    return rest;
  }

  /** Those of some keys under which the data grid or the archive has a write that a horizon hides. One query reads all rows. */
  public List<String> hiddenBy(TombstoneHorizon horizon, List<String> keys) {
    Map<String, byte[]> rows = rows(keys);
    return keys.stream()
        .filter(key -> Stream.concat(gridFrame(key).stream(), Stream.ofNullable(rows.get(key)))
            .anyMatch(frame ->
                EntryCodec.read(key, frame).filter(horizon::isAfterWriteOf).isPresent()))
        .toList();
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
    committer.close();
  }
}
