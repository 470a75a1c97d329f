package io.supervised.engine.segment.hosting;

import io.supervised.engine.base.thread.SerialExecutor;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.entity.Succession;
import io.supervised.engine.child.ledger.BacklogPage;
import io.supervised.engine.child.state.StateRevisions;
import io.supervised.engine.child.state.StateWriter;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.HolderReader;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.segment.StartRequest;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Writes the states of one activation to the data grid, with versions that its segment assigns. Thread-safe. */
sealed class ReplicatingStateWriter implements StateWriter permits RowStateWriter {

  private final SegmentStates states;
  private final StartRequest request;
  private final SerialExecutor decisions;
  private final PendingStateWrites writes;
  private final SegmentServices shared;
  private final StateRevisions revisions = new StateRevisions();

  /**
   * The version of the last change to the restored state, for as long as a newer one from a store may replace it;
   * otherwise null.
   */
  private volatile @Nullable Version restoredVersion;

  /** The restored state if the archive has it and the data grid need not, until another one is written; otherwise null. */
  private volatile @Nullable Snapshot archived;

  private volatile @Nullable Snapshot lastRecord;
  private volatile boolean ownRecord;
  private volatile boolean opened;
  private volatile boolean hasRow;
  private volatile boolean deleted;

  /** Null before the activation has read its record. */
  private final AtomicReference<@Nullable Commit> lastCommit = new AtomicReference<>();

  /** {@code outcome} is null for a restored record that this activation has not written. */
  private record Commit(Snapshot record, @Nullable CompletionStage<WriteOutcome> outcome) {}

  ReplicatingStateWriter(SegmentStates states, StartRequest request, SegmentServices shared) {
    this.states = states;
    this.request = request;
    this.shared = shared;
    this.decisions = shared.threads.decisions();
    this.writes = states.pendingWrites();
  }

  @Override
  public Snapshot open() {
    HolderReader.CurrentState current = states.readFor(request);
    Optional<ChildEntry> saved = current.entry();
    Version changed = saved.map(ChildEntry::decided).orElse(Version.NONE);
    restoredVersion = shared.restored.mayBeOutdated(changed) ? changed : null;
    Snapshot record = saved.map(this::openWith).orElse(Snapshot.NONE);
    lastRecord = record;
    if (!opened) {
      opened = true;
      states.setMayHavePages(request.child(), ownRecord || request.succession() != null);
    }
    archived =
        current.archived() && !states.belongsInGrid(request, record) && ownRecord ? record : null;
    noteRestored(record, null);
    return record;
  }

  /** Returns the record with which the activation starts from a {@link StateRow} that it has claimed, and that is therefore durable. */
  Snapshot openClaimed(ChildEntry claimed) {
    hasRow = true;
    Snapshot record = openWith(claimed);
    noteRestored(record, WriteOutcome.REPLICATED.completed());
    return record;
  }

  /** A child without a record of its own has nothing to confirm, and a write would create it. */
  private void noteRestored(Snapshot record, @Nullable CompletionStage<WriteOutcome> outcome) {
    lastCommit.compareAndSet(
        null,
        ownRecord
            ? new Commit(record, outcome)
            : new Commit(Snapshot.NONE, WriteOutcome.REPLICATED.completed()));
  }

  /** Returns the record with which the activation starts from a stored entry. */
  private Snapshot openWith(ChildEntry saved) {
    Snapshot record = states.recordFor(request.startId(), saved);
    if (isOfUnknownPredecessor(saved)) {
      record = supersede(saved, record);
    }
    Succession offered = request.succession();
    boolean succeeds = offered != null && offered.predecessor().hasSameContent(record);
    ownRecord = !succeeds && saved.desired().startId().equals(request.startId());
    lastRecord = record;
    return offered != null && succeeds ? offered.successor() : record;
  }

  /** A returning node can bring the state of an earlier child after the cluster, which never knew that child, has used its name. */
  private boolean isOfUnknownPredecessor(ChildEntry saved) {
    UUID writer = saved.desired().startId();
    return !writer.equals(request.startId())
        && request.replacedAt() < 0
        && !isSuccessor()
        && !LedgerSection.strip(saved.stateOf(writer)).isNone();
  }

  /**
   * Has the state of an unknown predecessor reported as discarded, and returns the record to start with. A node that
   * returns from a partition reports it on seeing a new lineage. A late host does not watch what it has restored.
   * The state stays stored until the child writes its own, so that a kill repeats the event instead of losing it.
   */
  private Snapshot supersede(ChildEntry predecessor, Snapshot record) {
    if (!shared.restored.mayBeOutdated(predecessor.decided())) {
      return record.withLineage(request.token().round());
    } else if (!opened) {
      shared.events.stateDiscarded(states.stateKey(request.child()), predecessor);
    }
    return record;
  }

  /** The last record that the activation has read or written; null before it has read one. */
  @Nullable
  Snapshot lastRecord() {
    return lastRecord;
  }

  @Override
  public UUID startId() {
    return request.startId();
  }

  @Override
  public Optional<CompletionStage<Boolean>> awaitEntry() {
    return request.aheadOfEntry()
        ? Optional.of(decisions.ask(() -> request.activation().awaitEntry(request.token()), false))
        : Optional.empty();
  }

  @Override
  public boolean isSuccessor() {
    return request.succession() != null;
  }

  @Override
  public void offerToSuccessor(Snapshot last, Snapshot next) {
    decisions.execute(
        () -> request.activation().offer(request.token(), new Succession(last, next)));
  }

  @Override
  public CompletionStage<WriteOutcome> fencePredecessor() {
    return decisions.askLater(
        () -> Optional.ofNullable(request.succession())
            .filter(any -> request.activation().isUncommittedSuccessor())
            .flatMap(offered -> reserveNow(offered.predecessor()))
            .map(entry -> writes.write(request.child(), entry))
            .orElseGet(WriteOutcome.ACTIVATION_ENDED::completed),
        WriteOutcome.LEASE_LOST);
  }

  @Override
  public boolean hasOwnRecord() {
    return ownRecord;
  }

  @Override
  public CompletionStage<WriteOutcome> write(Snapshot state, boolean changed) {
    if (changed && restoredVersion != null) {
      discardNewerState();
      restoredVersion = null;
    }
    lastRecord = state;
    boolean stored = !changed && state.hasSameContent(archived); // a fence needs a real write
    if (!stored) {
      archived = null;
    }
    Version unchangedSince = restoredVersion;
    return decisions.ask(() -> commit(state, stored, unchangedSince), WriteOutcome.LEASE_LOST);
  }

  /** Writes the last record again with a new version, unless the child has none. Does not block. */
  void repeatLastWrite() {
    decisions.execute(() -> {
      Commit last = lastCommit.get();
      if (last != null && !last.record().isNone()) {
        var _ = commit(last.record(), false, restoredVersion);
      }
    });
  }

  private CompletionStage<WriteOutcome> commit(
      Snapshot state, boolean stored, @Nullable Version unchangedSince) {
    if (writes.isRetired()) {
      return WriteOutcome.ACTIVATION_ENDED.completed();
    }
    CompletionStage<WriteOutcome> outcome = stored
        ? request.activation().states().keep(request.token(), state)
        : request.activation().states().write(request.token(), state, unchangedSince);
    shared.children.background().observe(outcome);
    Commit previous = lastCommit.getAndSet(new Commit(state, outcome));
    revisions.written(previous == null ? Snapshot.NONE : previous.record(), state);
    return outcome;
  }

  @Override
  public StateRevisions revisions() {
    return revisions;
  }

  /** The revision of {@link #committed}, if both are called in one task. */
  StateRevisions.Revision revision() {
    return revisions.current(request.token());
  }

  /**
   * Completes with the last record of the activation once all members have it; empty if that is not certain. Like a read-only call, it first writes a
   * record that is only restored, or whose write has failed. It never does so beside a row, whose open transaction that write would overtake. For
   * the thread of the segments.
   */
  CompletionStage<Optional<Snapshot>> committed() {
    Commit last = lastCommit.get();
    if (last == null) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    Snapshot record = last.record();
    CompletionStage<WriteOutcome> outcome = last.outcome();
    if (outcome == null
        || (!hasRow
            && !outcome.toCompletableFuture().getNow(WriteOutcome.REPLICATED).isSafe())) {
      outcome = commit(record, record.hasSameContent(archived), restoredVersion);
    }
    return outcome.thenApply(
        ended -> ended == WriteOutcome.REPLICATED ? Optional.of(record) : Optional.empty());
  }

  @Override
  public boolean hasNewerState() {
    return newerState().isPresent();
  }

  @Override
  public void discardNewerState() {
    String key = states.stateKey(request.child());
    try {
      newerState().ifPresent(lost -> {
        restoredVersion = null;
        shared.events.stateDiscarded(key, lost);
      });
    } catch (RuntimeException unreadable) { // must not fail the write
      SegmentLog.LOG.debugf(unreadable, "state of '%s' not read", request.child());
    }
  }

  private Optional<ChildEntry> newerState() {
    Version since = restoredVersion;
    return since == null
        ? Optional.empty()
        : states
            .readReplicated(request.child())
            .filter(entry -> entry.decided().compareTo(since) > 0);
  }

  /** The newest state that the activation may start with, apart from its {@link StateRow}. Blocks. */
  Optional<ChildEntry> storedState() {
    return states.readFor(request).entry();
  }

  /** Assigns a state the next version without writing it; empty if the activation may no longer write. Blocks. */
  Optional<ChildEntry> reserve(Snapshot state) {
    return Waits.join(decisions.askLater(
        () -> CompletableFuture.completedStage(reserveNow(state)), Optional.<ChildEntry>empty()));
  }

  private Optional<ChildEntry> reserveNow(Snapshot state) {
    return writes.isRetired()
        ? Optional.empty()
        : request.activation().states().reserve(request.token(), state);
  }

  @Override
  public byte[] readPage(String page) {
    return states.pages(request.child()).read(page);
  }

  @Override
  public CompletionStage<WriteOutcome> writePage(String page, byte[] content) {
    String name = states.pages(request.child()).name(page);
    states.setMayHavePages(request.child(), true);
    return decisions.askLater(
        () -> reserveNow(new Snapshot(0, content).withOldestLineage())
            .filter(any -> !isPageOfPredecessor(page))
            .map(entry -> writes.write(name, entry))
            .orElseGet(WriteOutcome.ACTIVATION_ENDED::completed),
        WriteOutcome.LEASE_LOST);
  }

  /** The stored record may still refer to it. */
  private boolean isPageOfPredecessor(String page) {
    return BacklogPage.SLOTS.contains(page) && request.activation().isUncommittedSuccessor();
  }

  void onDeleted() {
    deleted = true;
  }

  @Override
  public boolean isDeleted() {
    return deleted;
  }

  @Override
  public CompletionStage<Boolean> isTerminated() {
    return decisions.askLater(() -> CompletableFuture.completedStage(isTerminatedNow()), false);
  }

  private boolean isTerminatedNow() {
    SegmentSupervisor holder = shared.segments.find(states.segment);
    ChildEntry entry = holder == null ? null : holder.known(request.child());
    return entry != null
        && entry.describesChild()
        && !entry.isPassivated()
        && !(entry.shouldRun() && entry.desired().startId().equals(request.startId()));
  }
}
