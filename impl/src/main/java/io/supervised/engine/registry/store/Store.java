package io.supervised.engine.registry.store;

import static java.util.Objects.requireNonNull;

import io.supervised.StartupException;
import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.CommitTargets;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.spill.LoadedEntries;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.spill.Spiller;
import io.supervised.engine.registry.store.backend.DerivedRows;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.EntryLookup;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.FailureText;
import io.supervised.engine.registry.store.backend.LocalEntries;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.backend.OutboxRows;
import io.supervised.engine.registry.store.backend.RowLoss;
import io.supervised.engine.registry.store.backend.SharedTable;
import io.supervised.engine.registry.store.backend.StoreBackend;
import io.supervised.engine.registry.store.backend.StoreLocation;
import io.supervised.engine.registry.store.backend.TableUsers;
import io.supervised.engine.registry.store.backend.TransactionalRows;
import io.supervised.engine.registry.store.journal.FileOperations;
import io.supervised.engine.registry.store.journal.JournalDirectory;
import io.supervised.engine.registry.store.journal.LenientDirectorySync;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Persists the entries of the registry, so that they survive a restart of all nodes. Each incarnation of a node calls {@link #open}, {@link #start},
 * {@link #catchUp} and {@link #close}, in this order. Thread-safe.
 */
public final class Store {

  /** Stands in for the writer of a strict store before its start and after its end. */
  private static final CommitTargets.Storage CLOSED = new CommitTargets.Storage() {
    @Override
    public void confirm(String key, byte[] entry, Runnable confirmed, Runnable overdue) {
      overdue.run();
    }
  };

  private final StoreLocation location;
  private final FailurePolicy policy;
  private final Clock clock;
  private final boolean linked;
  private final Optional<JournalDirectory> replaced;
  private volatile String node = "";
  private volatile ToIntFunction<String> segmentOfKey = key -> 0;
  private volatile Spiller eviction;
  private volatile long spillCompacted;
  private volatile StoreLocation.@Nullable Opened opened;
  private volatile Optional<EntryArchive> archive = Optional.empty();
  private volatile Optional<DerivedRows.Factory> deriving = Optional.empty();
  private volatile Optional<DerivedRows> derived = Optional.empty();
  private final AtomicLong progress = new AtomicLong();
  private final OwnEpochs epochs = new OwnEpochs();
  private volatile @Nullable StoreWriter writer;
  private volatile LongConsumer writes = nanos -> {};

  public Store(StoreLocation location, FailurePolicy policy, Clock clock) {
    this(location, policy, clock, false, Optional.empty());
  }

  private Store(
      StoreLocation location,
      FailurePolicy policy,
      Clock clock,
      boolean linked,
      Optional<JournalDirectory> replaced) {
    this.replaced = replaced;
    this.linked = linked;
    this.location = location;
    this.policy = policy;
    this.clock = clock;
    this.eviction = new Spiller(new SpillFile(location.scratchDirectory()));
  }

  /**
   * A store in a directory, which nodes of one machine may share.
   *
   * @param segments the number of segments that names hash to
   * @param force whether a write completes only once it is synced to disk, so that it also survives a power failure
   */
  public static Store in(Path directory, String cluster, int segments, boolean force, Clock clock) {
    Origin origin = new Origin(cluster, segments);
    return new Store(
        new JournalDirectory(
            directory, origin, force, clock, new LenientDirectorySync(FileOperations.REAL)),
        FailurePolicy.DEFAULT,
        clock);
  }

  /** An unopened store at the same location with another policy. */
  public Store with(FailurePolicy other) {
    return new Store(location, other, clock, linked, replaced);
  }

  /** An unopened store in the same directory, which is read together with those of the other nodes. All must be on this machine. */
  public Store linked() {
    return new Store(location, policy, clock, true, replaced);
  }

  /** An unopened store at the same location, which a setting has chosen in place of a store in a directory. */
  public Store insteadOf(Store unchosen) {
    return new Store(
        location, policy, clock, linked, Optional.of((JournalDirectory) unchosen.location));
  }

  /**
   * The directory that this store is used {@linkplain #insteadOf instead of}, if that exists and no node has used this store.
   * To be called before a database is opened, or after a directory is loaded.
   */
  public Optional<JournalDirectory> hiddenDirectory() {
    return replaced
        .filter(other -> Files.isDirectory(other.directory()))
        .filter(
            other -> users().map(table -> table.prepare().stamp() == null).orElse(progress() == 0));
  }

  /** The directory of a {@link #linked} store. */
  public Optional<JournalDirectory> linkedDirectory() {
    return linked && location instanceof JournalDirectory journals
        ? Optional.of(journals)
        : Optional.empty();
  }

  /** Evicts passivated children from the heap, from {@link #open} until {@link #close}. */
  public Spiller eviction() {
    return eviction;
  }

  public FailurePolicy policy() {
    return policy;
  }

  /** Whether all nodes write to the same place, so that one of them is enough for each entry. */
  public boolean isShared() {
    return location.isShared();
  }

  /**
   * Prepares the store for an incarnation of a node, without reading the entries.
   *
   * @param node the name of the node, unique in the cluster
   * @param segmentOfKey gives the segment in which the data grid stores a key
   * @throws StartupException if the store is not writable
   */
  public void open(String node, ToIntFunction<String> segmentOfKey) {
    this.segmentOfKey = segmentOfKey;
    location.indexBy(segmentOfKey);
    connect(node);
  }

  /** Opens the store and returns the result of {@link #load}. The rows that it then writes are not indexed. */
  public Map<String, byte[]> open(String node) {
    connect(node);
    return load((key, entry) -> {});
  }

  private void connect(String node) {
    eviction = new Spiller(new SpillFile(location.scratchDirectory()));
    StoreLocation.Opened created = location.open(node, policy, eviction.file());
    this.node = node;
    opened = created;
    archive =
        table().filter(table -> policy.refuses()).map(table -> table.archive(node, this::submit));
    derived = archive.flatMap(rows ->
        deriving.flatMap(factory -> factory.open(table().orElseThrow(), rows, policy.hardLimit())));
    StoreLog.LOG.opened(node, created.backend(), policy.refuses() ? "refuse" : "continue");
  }

  /**
   * Returns the newest entry of each key that previous runs of the cluster have stored, except for those that an indexed {@link #archive} holds.
   * The map may exceed the heap; clear it after use.
   *
   * @param observer receives each entry as it is read, including those that a newer one supersedes
   * @throws StartupException if the store has unreadable data that must not be lost
   */
  public LoadedEntries load(BiConsumer<String, byte[]> observer) {
    return requireNonNull(opened, "not open")
        .loader()
        .load(segmentOfKey, observer.andThen((key, entry) -> progress.incrementAndGet()));
  }

  /** The last round in which one of the entries that {@link #load} omits was written; 0 if there is none. */
  public long lastArchivedRound() {
    return table().map(SharedTable::lastArchivedRound).orElse(0L);
  }

  /** The number of entries that {@link #load} has read so far. Never blocks. */
  public long progress() {
    return progress.get();
  }

  /** Present from {@link #open} on, for a database with {@code supervised.store.on-failure=refuse}. */
  public Optional<EntryArchive> archive() {
    return archive;
  }

  /** Makes a store with an {@link #archive} maintain further rows. To be called before {@link #open}. */
  public void deriveWith(DerivedRows.Factory factory) {
    deriving = Optional.of(factory);
  }

  /** Present from {@link #open} on, if there are rows to derive and the database supports them. */
  public Optional<DerivedRows> derivedRows() {
    return derived;
  }

  /** Whether the store may have entries that this node needs and the running members do not hold, because they use the {@link #archive}. */
  public boolean hasArchivedEntries() {
    return archive.isEmpty() && table().filter(SharedTable::isMigrated).isPresent();
  }

  /** Indexes the table of the {@link #archive} in the background, while this node is the one that is responsible for it. The store must be started. */
  public void migrateWhile(BooleanSupplier responsible) {
    table()
        .filter(table -> policy.refuses())
        .ifPresent(table -> requireNonNull(writer, "not started").everyTick(() -> {
          table.migrateIfDue(responsible);
          derived.ifPresent(DerivedRows::buildIfDue);
        }));
    derived.ifPresent(rows -> requireNonNull(writer, "not started").everyTick(rows::installIfDue));
  }

  /** The loss that {@link #acceptLoss} would accept. Blocks. */
  public Optional<RowLoss> loss() {
    try {
      Optional<SharedTable> table = table();
      return table.isPresent() ? table.get().loss() : Optional.empty();
    } catch (Exception failed) {
      throw StoreLog.LOG.notQueried(FailureText.of(failed));
    }
  }

  /** Makes the {@link #archive} available again after the database has lost rows; returns whether it had. Blocks. */
  public boolean acceptLoss() {
    try {
      Optional<SharedTable> table = table();
      return table.isPresent() && table.get().acceptLoss();
    } catch (Exception failed) {
      throw StoreLog.LOG.notQueried(FailureText.of(failed));
    }
  }

  private Optional<SharedTable> table() {
    StoreLocation.Opened open = opened;
    return open != null && open.backend() instanceof SharedTable table
        ? Optional.of(table)
        : Optional.empty();
  }

  /**
   * Accepts writes from now on.
   *
   * @param present the entries that this node has; read again for compaction and after an outage
   * @param registry distinguishes a newer row of this cluster from a row of a second cluster
   */
  public void start(LocalEntries present, EntryLookup registry) {
    StoreBackend backend = requireNonNull(opened, "not open").backend();
    StoreWriter created =
        new StoreWriter(node, backend, policy, present, registry, epochs, clock, writes);
    derived.ifPresent(rows -> created.includeDerived(rows::bytesOf));
    writer = created;
    spillCompacted = clock.millis();
    created.start(this::maintainSpillFile);
  }

  /** Records an epoch that this node has installed, so that the rows of its holders are not taken for those of a second cluster. Never blocks. */
  public void installed(Epoch epoch) {
    epochs.add(epoch);
  }

  private void maintainSpillFile() {
    eviction.catchUp();
    if (Math.abs(clock.millis() - spillCompacted) >= StoreBackend.ERASURE_INTERVAL.toMillis()) {
      spillCompacted = clock.millis();
      eviction.compact();
    }
  }

  /**
   * Writes all entries that the store lacks, and removes the journals that are obsolete afterwards.
   *
   * @throws StartupException if the store cannot be written
   */
  public void catchUp() {
    requireNonNull(writer, "not started").catchUp();
  }

  /** Replaces {@link #catchUp} if the other members keep the shared store up to date. */
  public void follow() {
    requireNonNull(writer, "not started").follow();
  }

  /** Writes an entry. Completes normally once it is stored, or once the store fails or times out; the entry is then written later. */
  public CompletionStage<Void> write(String key, byte[] entry) {
    return submit(EntryChange.write(key, entry));
  }

  /** Removes an entry unless a newer one has replaced it. Completes as {@link #write} does. */
  public CompletionStage<Void> remove(String key, byte[] entry) {
    return submit(new EntryChange(key, entry, true));
  }

  /** As {@link #load}, for selected keys of a {@linkplain #isShared shared} store that is in use. Blocks. */
  public Map<String, byte[]> read(Predicate<String> keys) throws Exception {
    LoadedEntries entries = new LoadedEntries(eviction.file(), key -> 0);
    table().orElseThrow().reload((key, entry) -> {
      if (keys.test(key)) {
        entries.add(key, entry);
      }
    });
    return entries;
  }

  private CompletionStage<Void> submit(EntryChange change) {
    StoreWriter open = writer;
    return open == null ? CompletableFuture.completedFuture(null) : open.write(change);
  }

  /** Where a commit stores its entry at present. */
  public CommitTargets.Storage storage() {
    StoreWriter open = writer;
    return open != null ? open : policy.refuses() ? CLOSED : CommitTargets.Storage.NONE;
  }

  /** Whether work that needs the store must be refused now. Never blocks. */
  public boolean isRefusing() {
    StoreWriter open = writer;
    return policy.refuses() && open != null && open.isFailing();
  }

  /** Writes, in the background, those of the entries that their previous writer has not stored in a shared store. */
  public void inherit(LocalEntries entries) {
    StoreWriter open = writer;
    if (open != null && isShared()) {
      open.synchronize(entries);
    }
  }

  /** Makes {@link #close} also write what other nodes have not stored in a shared store. Must be called while the data grid runs. */
  public void prepareClose() {
    StoreWriter open = writer;
    if (open != null) {
      try {
        open.prepareClose();
      } catch (RuntimeException gridStopped) {
        StoreLog.LOG.debug("entries not read before shutdown", gridStopped);
      }
    }
  }

  /** The database that all members must share; empty for a directory. */
  public Optional<SharedDatabase> database() {
    return location.database(policy);
  }

  /** Tells who uses a database store, even before {@link #open}; empty for a directory. */
  public Optional<TableUsers> users() {
    return location.users();
  }

  /** The location, for messages. */
  @Override
  public String toString() {
    StoreLocation.Opened open = opened;
    return String.valueOf(open == null ? location : open.backend());
  }

  /** Direct access to the rows of a database store; empty for a directory. */
  public Optional<TransactionalRows> transactionalRows() {
    return location.transactionalRows(policy);
  }

  /** The outbox of a database store; empty for a directory. */
  public Optional<OutboxRows> outboxRows() {
    return location.outboxRows(policy);
  }

  /** Sets the observer that gets the duration of each written batch, in nanoseconds. To be called before {@link #start}. */
  public void onWrite(LongConsumer observer) {
    writes = observer;
  }

  /** The policy, write latency and backlog of this node; empty unless the store is started. Never blocks. */
  public Optional<StoreMetrics> metrics() {
    return Optional.ofNullable(writer).map(StoreWriter::metrics);
  }

  /** The current problems of the store, as this node sees them. Never blocks. */
  public List<Problem> problems() {
    StoreWriter open = writer;
    return open == null
        ? List.of()
        : Stream.concat(open.problems().stream(), eviction.file().problems().stream())
            .toList();
  }

  /** Stops writing without a flush, for tests that simulate the death of the process. */
  public void abandon() {
    StoreWriter open = writer;
    if (open != null) {
      open.abandon();
    }
  }

  /** Flushes the backlog, and logs an error with the number of entries that could not be written. */
  public void close() {
    StoreWriter open = writer;
    writer = null;
    opened = null;
    if (open != null) {
      open.close();
    }
    eviction.file().close();
  }
}
