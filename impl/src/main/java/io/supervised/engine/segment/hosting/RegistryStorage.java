package io.supervised.engine.segment.hosting;

import static java.util.Objects.requireNonNull;

import io.supervised.StateUnavailableException;
import io.supervised.Token;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.child.ChildProblems;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.state.StateRevisions;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.replica.WriteRule;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.Handover;
import io.supervised.engine.segment.InFlightWrites;
import io.supervised.engine.segment.SegmentEnvironment;
import io.supervised.engine.segment.SegmentHint;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentStorage;
import io.supervised.engine.segment.SegmentSupervisor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the registry for one held segment. Nothing is evicted while a read is in flight, or its result could
 * revive an older entry. For the thread of the segments.
 */
final class RegistryStorage implements SegmentStorage, SegmentAccess {

  private static final long AWAIT_REPLICA_MILLIS = 200;
  private static final int PAGE_SEARCH_BATCH = 100;

  private final HostedSegment segment;
  private final int number;
  private final ChildRegistry registry;
  private final SegmentReader reader;
  private final SegmentThreads threads;

  final InFlightWrites writes = new InFlightWrites();
  private final SegmentStates states;
  private final SegmentServices shared;
  private final List<Lookup> lookups = new ArrayList<>();
  private final Map<Class<?>, Object> parts = new HashMap<>();
  private int reads;
  private boolean lookingUp;
  private boolean completing;

  private record Lookup(String name, CompletableFuture<Optional<ChildEntry>> entry) {}

  RegistryStorage(HostedSegment segment, SegmentStates states, SegmentServices shared) {
    this.segment = segment;
    this.number = segment.number;
    this.states = states;
    this.shared = shared;
    this.registry = shared.registry;
    this.reader = shared.reader;
    this.threads = shared.threads;
  }

  // ---- reading

  @Override
  public void load() {
    if (!registry.isOpen() || shared.held) {
      threads.after(Backoff.BUSY.millis(), this::load); // the node is about to join
      return;
    }
    Token opening = segment.requireOpenToken();
    read(this::resident, segment.supervisor()::loaded, failed -> {
      if (failed instanceof StateUnavailableException) { // the problem list reports it
        threads.after(AWAIT_REPLICA_MILLIS, () -> loadAgain(opening));
      } else {
        SegmentLog.LOG.notLoaded(number, failed);
        segment.supervisor().notLoaded();
      }
    });
  }

  private void loadAgain(Token opening) {
    if (opening.equals(segment.requireOpenToken()) && !segment.supervisor().isClosed()) {
      load();
    }
  }

  /** Reads the segment without its evicted children, except for those that the supervisor has loaded. */
  private SegmentReader.Names resident() {
    return reader.resident(
        number, segment.supervisor().evicted()::resolved, shared.children.isStoreRefusing());
  }

  boolean isReading() {
    return reads > 0;
  }

  /**
   * Reads an open segment again. A stale replica must not revive an evicted child, so that case waits for a current
   * one.
   */
  void refresh() {
    SegmentSupervisor supervisor = segment.supervisor();
    boolean strict = supervisor.evicted().isInUse();

    read(() -> strict ? current(this::resident) : resident(), supervisor::refreshed, failed -> {
      SegmentLog.LOG.debugf(failed, "segment %d not read again", number);
      if (strict && supervisor.isOpen()) {
        threads.after(Backoff.HOUSEKEEPING.millis(), this::refresh);
      }
    });
  }

  void readAll(Consumer<Map<String, ChildEntry>> known, Consumer<Throwable> failure) {
    read(this::all, known, failure);
  }

  private SegmentReader.Names all() {
    return current(() -> reader.all(number));
  }

  /** The passivated children, at least those of some beans. For any thread that may block. */
  Map<String, ChildEntry> passivatedOf(Set<String> beans) {
    Map<String, ChildEntry> entries = new HashMap<>();
    segment.supervisor().forEachPassivated(entries::put);
    if (segment.supervisor().isOpen() && evicts()) {
      reader.withPassivated(number, beans).forEach(entries::putIfAbsent);
    }
    entries.values().removeIf(entry -> !entry.isPassivated());
    return entries;
  }

  private void read(
      Callable<SegmentReader.Names> source,
      Consumer<Map<String, ChildEntry>> known,
      Consumer<Throwable> failure) {
    assert threads.isCurrent();
    reads++;
    threads.read(
        source,
        names -> threads.execute(() -> {
          reads--;
          boolean hasMore = names.omitted() > 0 || reader.archiveOf(number).isPresent();
          segment.supervisor().evicted().omitted(names.omitted(), hasMore);
          if (hasMore) {
            segment.passivation.invalidate();
          }
          known.accept(names.entries());
          if (!names.complete()) {
            completeLater();
          }
        }),
        failed -> threads.execute(() -> {
          reads--;
          failure.accept(failed);
        }));
  }

  /**
   * Reads the names that an open segment has omitted while the archive was unavailable, so that their children run
   * again.
   */
  private void completeLater() {
    if (!completing) {
      completing = true;
      threads.after(Backoff.OUTAGE.millis(), () -> {
        completing = false;
        if (segment.supervisor().isOpen()) {
          read(
              () -> current(this::resident),
              segment.supervisor()::adopt,
              failed -> completeLater());
        }
      });
    }
  }

  /**
   * Reduces the entries in the data grid, and what it needs of the archive, to a summary. Reads on another thread, so
   * that no segment waits to open. Completes with whether they were read.
   */
  <T> CompletionStage<Boolean> scan(
      BiFunction<Map<String, ChildEntry>, Optional<ArchiveReader>, T> summary, Consumer<T> result) {
    reads++;
    return offload(() -> summary.apply(all().entries(), reader.archiveOf(number)))
        .handle((found, failure) -> {
          reads--;
          if (failure == null) {
            shared.failedScans.succeeded(number);
            result.accept(found);
          } else {
            SegmentLog.LOG.debugf(failure, "segment %d not scanned", number);
            shared.failedScans.failed(number, Thrown.text(failure));
          }
          return failure == null;
        });
  }

  @Override
  public <P> P part(Class<P> type) {
    return type.cast(parts.computeIfAbsent(
        type,
        first -> requireNonNull(shared.partFactories.get(type), type.getName()).apply(this)));
  }

  @Override
  public int number() {
    return number;
  }

  @Override
  public SegmentReader reader() {
    return reader;
  }

  @Override
  public <T> CompletionStage<T> readCurrent(Supplier<T> read) {
    return offload(() -> current(read));
  }

  @Override
  public CompletionStage<Boolean> confirmWrites() {
    return states.pendingWrites().allAcknowledged().thenApply(safe -> safe && mayWrite());
  }

  /**
   * A child that is about to start may have a state that only some members have, so its activation must confirm that.
   */
  @Override
  public CompletionStage<Optional<Snapshot>> readCommitted(String child, ChildEntry entry) {
    return states
        .committedByActivation(child, entry.desired().startId())
        .orElseGet(() -> entry.isPassivated() || entry.isGivenUp()
            ? readInactive(child, entry)
            : CompletableFuture.completedStage(Optional.empty()));
  }

  @Override
  public Optional<StateRevisions.Revision> revisionOf(String child) {
    return states.revisionOf(child);
  }

  @Override
  public CompletionStage<Boolean> findUnits(String child, StoredSpec spec, UUID startId) {
    return threads.offload(() -> current(() -> states.findUnits(child, spec, startId)));
  }

  /** Checks the entry again after the read, because a termination or a move deletes the state. */
  private CompletionStage<Optional<Snapshot>> readInactive(String child, ChildEntry entry) {
    return offload(() -> current(() -> states.recordOf(child, entry))).thenCompose(record -> {
      ChildEntry now = segment.supervisor().known(child);
      boolean unchanged = now != null && now.decided().equals(entry.decided());
      return confirmWrites()
          .thenApply(safe -> safe && unchanged ? Optional.of(record) : Optional.empty());
    });
  }

  @Override
  public CompletionStage<Optional<ChildEntry>> lookUp(String name) {
    assert threads.isCurrent();
    Lookup lookup = new Lookup(name, new CompletableFuture<>());
    lookups.add(lookup);
    lookUpWaiting();
    return lookup.entry();
  }

  /** The names that accumulate during a read form the next one. Once the node has stopped, any thread fails them. */
  private void lookUpWaiting() {
    if (lookingUp || lookups.isEmpty()) {
      return;
    }
    List<Lookup> batch = List.copyOf(lookups);
    lookups.clear();
    lookingUp = true;
    Map<String, Optional<byte[]>> stateRows = new HashMap<>();
    var _ = offloadStage(() -> lookUpCurrent(batch.stream().map(Lookup::name).toList(), stateRows))
        .whenComplete((found, failure) -> {
          batch.forEach(each -> complete(each, found, failure, stateRows));
          lookingUp = false;
          lookUpWaiting();
        });
  }

  private void complete(
      Lookup lookup,
      Map<String, ChildEntry> found,
      @Nullable Throwable failure,
      Map<String, Optional<byte[]>> stateRows) {
    String name = lookup.name();
    ChildProblems problems = shared.children.problems();
    if (failure != null) {
      problems.lookedUp(name, failure instanceof StateUnavailableException ? failure : null);
      lookup.entry().completeExceptionally(failure);
      return;
    }
    Optional<StateUnavailableException> lost =
        registry.forHolder().lostEntry(reader.key(number, name));
    if (lost.isPresent()) {
      problems.entryLost(name, lost.get());
      lookup.entry().completeExceptionally(lost.get());
    } else {
      problems.lookedUp(name, null);
      Optional<ChildEntry> entry = Optional.ofNullable(found.get(name));
      keepStateRow(name, entry, stateRows);
      lookup.entry().complete(entry);
    }
  }

  /** Has the checks of {@link #current}. */
  private CompletionStage<Map<String, ChildEntry>> lookUpCurrent(
      List<String> names, Map<String, Optional<byte[]>> stateRows) {
    GridView before = registry.view();
    checkUnchanged(before);
    return reader.lookUp(number, names, stateRows::put).thenApply(found -> {
      checkUnchanged(before);
      return found;
    });
  }

  /**
   * Saves the activation a second query. The row of a child that was running is read again, after the previous holder
   * has been fenced.
   */
  private void keepStateRow(
      String name, Optional<ChildEntry> entry, Map<String, Optional<byte[]>> stateRows) {
    Optional<byte[]> row = stateRows.get(reader.key(number, name));
    if (row != null
        && entry.map(ChildEntry::isPassivated).orElse(true)
        && segment.supervisor().evicted().isUnresolved(name)) {
      states.lookedUp(name, row);
    }
  }

  /** Completes on the thread of the segments, also after a failure; is cancelled if the node has stopped. */
  private <T> CompletionStage<T> offload(Supplier<T> read) {
    return offloadStage(() -> CompletableFuture.completedStage(read.get()));
  }

  private <T> CompletionStage<T> offloadStage(Supplier<CompletionStage<T>> read) {
    CompletableFuture<T> result = new CompletableFuture<>();
    var _ = CompletableFuture.supplyAsync(read, threads.replying())
        .thenCompose(stage -> stage)
        .whenComplete((value, failure) -> {
          Throwable cause = failure == null ? null : Futures.unwrap(failure);
          Runnable completion = cause == null
              ? () -> result.complete(value)
              : () -> result.completeExceptionally(cause);
          if (!threads.execute(completion)) {
            result.cancel(false);
          }
        });
    return result;
  }

  /**
   * A data grid that is split or merging may answer from a stale replica, and an evicted child would then seem not to
   * exist.
   */
  @Override
  public <T> T current(Supplier<T> read) {
    GridView before = registry.view();
    checkUnchanged(before);
    T result = read.get();
    checkUnchanged(before);
    return result;
  }

  private void checkUnchanged(GridView before) {
    if (!mayAcknowledge(before, registry.view())) {
      throw new IllegalStateException("the replica of segment " + number + " may be stale");
    }
  }

  @Override
  public boolean evicts() {
    return number != HeldSegments.LOCAL && registry.evicts();
  }

  @Override
  public boolean isArchived() {
    return reader.archiveOf(number).isPresent();
  }

  @Override
  public boolean mayArchive(String child) {
    return ArchiveReader.covers(reader.key(number, child)) && mayArchive();
  }

  /** Whether passivated children may leave the data grid. For any thread. */
  boolean mayArchive() {
    if (reader.archiveOf(number).filter(ArchiveReader::isIndexed).isEmpty()) {
      return false;
    }
    GridView grid = registry.view();
    List<Member> members = shared.state.get().members();
    return segment.supervisor().isOpen()
        && !shared.children.isStoreRefusing()
        && mayAcknowledge(grid, grid)
        && grid.members().size()
            <= members.size() // a node that is joining has announced nothing yet
        && members.stream()
            .allMatch(member -> member.labels().contains(SegmentMaintenance.ARCHIVE_LABEL));
  }

  @Override
  public CompletionStage<Boolean> archive(String child, ChildEntry entry) {
    String key =
        entry.savedState().isPresent() ? states.stateKey(child) : reader.key(number, child);
    return registry
        .putInArchive(key, entry)
        .thenApplyAsync(
            stored -> {
              states.dropLookedUpRow(child);
              return stored;
            },
            threads::execute);
  }

  @Override
  public boolean isSettled(String name) {
    assert threads.isCurrent();
    return reads == 0 && writes.of(name).isEmpty();
  }

  @Override
  public void passivated(String name, ChildEntry entry) {
    segment.passivation.passivated(name, entry);
  }

  // ---- writing

  @Override
  public void put(String child, ChildEntry entry) {
    beforeWrite(child, entry);
    registry.committer().commit(reader.key(number, child), entry);
  }

  private void beforeWrite(String child, ChildEntry entry) {
    assert threads.isCurrent();
    writes.add(child, entry);
    segment.passivation.written(child, entry);
    reader.beforeWrite(number, child, entry);
  }

  @Override
  public boolean mayDeleteAtOnce(String child, UUID startId) {
    return states.leavesNothing(child, startId);
  }

  @Override
  public void putWithMark(String child, ChildEntry tombstone, ChildEntry mark) {
    beforeWrite(child, tombstone);
    states.mark(
        child, mark, () -> registry.committer().commit(reader.key(number, child), tombstone, mark));
  }

  @Override
  public Runnable prepareDeletion(String child, StoredSpec spec, Version version) {
    assert threads.isCurrent();
    ChildEntry entry = segment.supervisor().known(child);
    return entry != null
            && entry.desired() instanceof DesiredState.Ended ended
            && !isRelocation(child, ended)
        ? states.deletionOfTerminated(child, spec, version)
        : () -> states.deleteMoved(child, spec, version);
  }

  /** A restore terminates a child only to load it into another segment, so nothing of it is lost. */
  private boolean isRelocation(String child, DesiredState.Ended ended) {
    SegmentEnvironment node = segment.supervisor().context().node();
    return node.isPaused(child) && node.isLatestRestore(ended.operation());
  }

  @Override
  public void retryLater(String child) {
    threads.after(Backoff.TOPOLOGY.millis(), () -> segment.supervisor().retryWrite(child));
  }

  @Override
  public void handOff(String child, ChildEntry next, SegmentHint to) {
    assert threads.isCurrent();
    SegmentSupervisor holder = segment.supervisor();
    Consumer<Boolean> arrived = done -> holder.onHandoffResult(child, to.moves(), done);
    if (states.pendingWrites().inFlight(child).isPresent()) {
      threads.execute(() -> arrived.accept(false)); // not replicated yet
      return;
    }
    var _ = next.storedSpec()
        .flatMap(spec -> states.row(child, spec))
        .map(row -> states.replicate(row, holder.nextVersion(), () -> isMoving(child, to)))
        .orElse(CompletableFuture.completedStage(true))
        .thenAccept(replicated -> {
          if (replicated) {
            send(Handover.of(child, number, next), to, arrived);
          } else {
            threads.after(Backoff.OUTAGE.millis(), () -> arrived.accept(false));
          }
        });
  }

  private boolean isMoving(String child, SegmentHint to) {
    ChildEntry entry = segment.supervisor().known(child);
    return entry != null
        && entry.desired() instanceof DesiredState.Moved
        && entry.moves() == to.moves();
  }

  /**
   * Hands off a child to another segment and makes its home segment refer there; reports whether both steps have
   * succeeded.
   */
  private void send(Handover handover, SegmentHint to, Consumer<Boolean> arrived) {
    int home = reader.homeOf(handover.child());
    var _ = shared.commands.handOver(handover, to, home).whenComplete((reply, failure) -> {
      boolean done = failure == null && reply.isDone();
      threads.execute(() -> arrived.accept(done));
    });
  }

  @Override
  public void purge(List<String> children, TombstoneHorizon horizon) {
    reader.purge(number, children, horizon);
  }

  @Override
  public void purgePages(List<String> children, TombstoneHorizon horizon) {
    if (children.isEmpty()) {
      return;
    }
    int batch = Math.min(children.size(), PAGE_SEARCH_BATCH);
    List<StoredPages> pages =
        children.subList(0, batch).stream().map(states::pages).toList();
    threads.read(
        () -> Set.copyOf(registry.hiddenBy(
            horizon, pages.stream().flatMap(StoredPages::firstKeys).toList())),
        found -> {
          pages.stream()
              .filter(each -> each.firstKeys().anyMatch(found::contains))
              .forEach(each -> each.removeBefore(horizon));
          purgePages(children.subList(batch, children.size()), horizon);
        },
        failed -> {
          SegmentLog.LOG.debugf(failed, "the pages of segment %d are purged later", number);
          threads.after(Backoff.PERSISTENT.millis(), () -> purgePages(children, horizon));
        });
  }

  /** Any member may find the archive indexed and drop children from the data grid. */
  @Override
  public String horizonName() {
    return isArchived() ? TombstoneHorizon.RESIDENT_NAME : TombstoneHorizon.NAME;
  }

  @Override
  public CompletionStage<Optional<DesiredState.SavedState>> readStateFrom(int from, String child) {
    CompletableFuture<Optional<DesiredState.SavedState>> saved = new CompletableFuture<>();
    threads.read(
        () -> registry
            .readState(reader.key(from, child), Consistency.ACKNOWLEDGED)
            .flatMap(ChildEntry::savedState)
            .map(new StoredPages(shared, from, child)::inline),
        read -> threads.execute(() -> saved.complete(read)),
        failed -> threads.execute(() -> saved.completeExceptionally(failed)));
    return saved;
  }

  @Override
  public boolean mayWrite() {
    return WriteRule.mayWrite(shared.state.get(), number);
  }

  @Override
  public boolean mayAcknowledge(GridView before, GridView after) {
    return WriteRule.mayAcknowledge(shared.state.get(), number, before, after);
  }
}
