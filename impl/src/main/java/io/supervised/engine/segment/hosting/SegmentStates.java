package io.supervised.engine.segment.hosting;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.state.StateRevisions;
import io.supervised.engine.child.state.StateWriter;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.NewerStateException;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.HolderReader;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.StartCause;
import io.supervised.engine.segment.StartRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Reads and deletes the states of one segment's children, and creates their writers. For the thread of the segments,
 * except for reads.
 */
final class SegmentStates {
  private static final Backoff REREAD = new Backoff(Backoff.OUTAGE.millis(), 30_000);

  final int segment;
  private final SegmentServices shared;
  private final PendingStateWrites pendingWrites;

  /** The writer of each running activation. */
  private final Map<String, ReplicatingStateWriter> running = new HashMap<>();

  /**
   * The running children that have started without a record and have written no page, so that a termination need not
   * look for pages.
   */
  private final Set<String> withoutPages = ConcurrentHashMap.newKeySet();

  /**
   * The state rows that recent lookups have read together with the entries. Each serves one activation, unless the
   * child's state is written first.
   */
  private final Map<String, Optional<byte[]>> lookedUp = new ConcurrentHashMap<>();

  /** The children whose rows are being claimed, unless this holder has written their states meanwhile. */
  private final Set<String> claiming = new HashSet<>();

  SegmentStates(int segment, SegmentServices shared) {
    this.segment = segment;
    this.shared = shared;
    this.pendingWrites = shared.commits.of(segment, child -> {
      lookedUp.remove(child);
      claiming.remove(child);
    });
  }

  PendingStateWrites pendingWrites() {
    return pendingWrites;
  }

  StoredPages pages(String child) {
    return new StoredPages(shared, segment, child);
  }

  /** The registry key of a child's state. */
  String stateKey(String child) {
    return RegistryKey.stateOf(shared.reader.key(segment, child));
  }

  /** The newest state of a child, including writes in flight; for any thread that may block. */
  Optional<ChildEntry> read(String child) {
    return pendingWrites.inFlight(child).or(() -> readReplicated(child));
  }

  Optional<ChildEntry> readReplicated(String child) {
    return shared.registry.readState(shared.reader.key(segment, child), Consistency.ACKNOWLEDGED);
  }

  /**
   * As {@link #read}, for an activation. The data grid suffices for a child that is never passivated, if the archive is
   * unavailable.
   */
  HolderReader.CurrentState readFor(StartRequest activation) {
    HolderReader.CurrentState current = currentState(activation);
    current
        .entry()
        .ifPresent(state -> unlessDeleted(activation.child(), activation.startId(), state));
    return current;
  }

  /** An entity must not run on its mark, nor be read from it, as if it had an empty state. */
  private ChildEntry unlessDeleted(String child, UUID startId, ChildEntry state) {
    if (DeletionMark.ends(startId, state.desired())) {
      shared.segments.on(segment, holder -> holder.completeDeletion(child, startId));
      throw SegmentLog.LOG.beingDeleted(child);
    }
    return state;
  }

  private HolderReader.CurrentState currentState(StartRequest activation) {
    Optional<ChildEntry> inFlight = pendingWrites.inFlight(activation.child());
    if (inFlight.isPresent()) {
      return new HolderReader.CurrentState(inFlight, false);
    }
    String key = shared.reader.key(segment, activation.child());
    Optional<byte[]> row = lookedUp.remove(activation.child());
    if (shared.registry.archive().isPresent() && shared.plan.neverPassivates(activation.spec())) {
      Optional<ChildEntry> copy = shared.registry.readState(key, Consistency.IN_SYNC);
      if (shared.children.isStoreRefusing()
          && (copy.isPresent() || (mayHaveNoRecord(activation) && !activation.hasState()))) {
        return new HolderReader.CurrentState(copy, false);
      }
    }
    return row == null
        ? shared.registry.forHolder().currentState(key, activation.hasState())
        : shared.registry.forHolder().currentState(key, activation.hasState(), () -> row);
  }

  /** The newest record of a child without an activation. Blocks, and throws if the record is lost. */
  Snapshot recordOf(String child, ChildEntry entry) {
    boolean required = entry.history().entity().hasState();
    String key = shared.reader.key(segment, child);
    return pendingWrites
        .inFlight(child)
        .or(() -> shared.registry.forHolder().currentState(key, required).entry())
        .map(state -> unlessDeleted(child, entry.desired().startId(), state))
        .map(state -> state.stateOf(entry.desired().startId()))
        .orElse(Snapshot.NONE);
  }

  /** As {@link ReplicatingStateWriter#committed}; empty unless that start of the child has an activation here. */
  Optional<CompletionStage<Optional<Snapshot>>> committedByActivation(String child, UUID startId) {
    assert shared.threads.isCurrent();
    return Optional.ofNullable(running.get(child))
        .filter(writer -> writer.startId().equals(startId))
        .map(ReplicatingStateWriter::committed);
  }

  Optional<StateRevisions.Revision> revisionOf(String child) {
    assert shared.threads.isCurrent();
    return Optional.ofNullable(running.get(child)).map(ReplicatingStateWriter::revision);
  }

  /** Reports the open units of a child without an instance, and returns whether it has any. Blocks. */
  boolean findUnits(String child, StoredSpec spec, UUID startId) {
    try {
      Optional<ChildEntry> replicated = read(child);
      Snapshot record = row(child, spec)
          .map(row -> row.read(replicated))
          .orElse(replicated)
          .map(state -> state.stateOf(startId))
          .orElse(Snapshot.NONE);
      shared.children.partFactories().forEach(feature -> feature.unattended(child, record));
      return !Ledger.unitsOf(record).isEmpty();
    } catch (UnreadableStateException unknownFormat) {
      return false; // only a termination can remove such a record
    }
  }

  /** Keeps the state row of a child that is passivated or unknown, until {@link #dropLookedUpRows}. */
  void lookedUp(String child, Optional<byte[]> row) {
    lookedUp.put(child, row);
  }

  void dropLookedUpRow(String child) {
    lookedUp.remove(child);
  }

  /** To be called periodically, and when the segment closes. */
  void dropLookedUpRows() {
    lookedUp.clear();
  }

  /** Notes whether a running child may have pages; for any thread. */
  void setMayHavePages(String child, boolean mayHavePages) {
    if (mayHavePages) {
      withoutPages.remove(child);
    } else {
      withoutPages.add(child);
    }
  }

  /**
   * Whether the absence of a record in the data grid proves that the child has none. It does not for a child that a
   * call has created: an earlier release of its bean may have passivated it with reminders. Any other such child keeps
   * its record in the data grid while it is active.
   */
  private boolean mayHaveNoRecord(StartRequest activation) {
    return activation.startId().equals(DesiredState.NO_OPERATION)
        || (isStateless(activation.spec())
            && StartCause.of(activation.startId()) != StartCause.FIRST_CALL);
  }

  /**
   * Whether the data grid must have a record that came from the archive, also in case a later release makes the bean
   * stateless.
   */
  boolean belongsInGrid(StartRequest activation, Snapshot record) {
    return mayHaveNoRecord(activation)
        || (LedgerSection.of(record) != null
            && StartCause.of(activation.startId()) != StartCause.FIRST_CALL);
  }

  StateWriter writerFor(StartRequest activation) {
    assert shared.threads.isCurrent();
    ReplicatingStateWriter writer = row(activation.child(), activation.spec())
        .<ReplicatingStateWriter>map(row -> new RowStateWriter(row, this, activation, shared))
        .orElseGet(() -> new ReplicatingStateWriter(this, activation, shared));
    running.put(activation.child(), writer);
    return writer;
  }

  /** The row of a state that may be written in transactions, which includes that of a bean that this node lacks. */
  Optional<StateRow> row(String child, StoredSpec spec) {
    SupervisedBean bean = shared.plan.beans().get(spec.bean());
    return shared
        .plan
        .rows()
        .filter(rows -> bean == null || bean.hasTransactionalState())
        .map(rows -> new StateRow(rows, stateKey(child), child));
  }

  /**
   * Claims a row and copies it to the data grid, which lacks the last commit if its node has died; completes with
   * whether all members have it.
   */
  CompletionStage<Boolean> replicate(StateRow row, Version version, BooleanSupplier stillNeeded) {
    return shared
        .threads
        .offload(() -> {
          try {
            return Optional.of(row.claim(version, read(row.child())));
          } catch (RuntimeException failed) {
            SegmentLog.LOG.debugf(failed, "the move of '%s' waits for its row", row.child());
            return Optional.<ChildEntry>empty();
          }
        })
        .thenCompose(claimed -> claimed.isPresent() && stillNeeded.getAsBoolean()
            ? pendingWrites.write(row.child(), claimed.get()).thenApply(WriteOutcome::isSafe)
            : CompletableFuture.completedStage(false));
  }

  void beginClaim(String child) {
    if (pendingWrites.inFlight(child).isEmpty()) {
      claiming.add(child);
    }
  }

  /** Copies the state of a {@link RowTakeover} to the data grid, unless an operator or a termination has replaced it. */
  void endClaim(String child, Optional<ChildEntry> claimed) {
    if (claiming.remove(child) && claimed.isPresent()) {
      var _ = pendingWrites.write(child, claimed.get()); // the table has it already
    }
  }

  /** Records that the child currently has no activation here. */
  void onChildStopped(String child) {
    assert shared.threads.isCurrent();
    running.remove(child);
    withoutPages.remove(child);
  }

  private boolean isStateless(StoredSpec spec) {
    SupervisedBean bean = shared.plan.beans().get(spec.bean());
    return bean != null && bean.state().isEmpty();
  }

  /** Whether a running child has neither pages nor a ledger, whose receipts and outbox outlast it. */
  boolean leavesNothing(String child, UUID startId) {
    ReplicatingStateWriter writer = running.get(child);
    Snapshot record =
        writer != null && writer.startId().equals(startId) ? writer.lastRecord() : null;
    return record != null && LedgerSection.of(record) == null && withoutPages.contains(child);
  }

  /** Tracks a {@link DeletionMark} like any other state, and runs the write that carries it. */
  void mark(String child, ChildEntry mark, Runnable write) {
    lookedUp.remove(child);
    requireNonNull(running.get(child)).onDeleted();
    var _ = pendingWrites.write(child, mark, write);
  }

  /** Deletes the record of a child that has arrived in another segment. */
  void deleteMoved(String child, StoredSpec spec, Version version) {
    if (isStateless(spec)) {
      withRecordBefore(
          version, child, 1, record -> delete(child, spec, version, record, Ledger.EMPTY, true));
    } else {
      delete(child, spec, version, Snapshot.NONE, Ledger.EMPTY, true);
    }
  }

  /**
   * The action that deletes the record of a terminated child, and reports its outbox unless a running activation drains
   * that.
   */
  Runnable deletionOfTerminated(String child, StoredSpec spec, Version version) {
    ReplicatingStateWriter writer = running.get(child);
    Snapshot known = writer == null ? null : writer.lastRecord();
    boolean mayHavePages = !withoutPages.contains(child);
    if (known != null) {
      return () -> delete(child, spec, version, known, Ledger.remainderOf(known), mayHavePages);
    }
    return () -> withRecordBefore(version, child, 1, record -> {
      shared.children.deliveries().dropped(child, PendingWork.of(record).messages());
      if (Ledger.losesReminders(record)) {
        LedgerLog.LOG.remindersDeleted(child);
      }
      delete(child, spec, version, record, Ledger.remainderOf(record), mayHavePages);
    });
  }

  /**
   * Repeats a read that fails, for as long as this node holds the segment. The record stays meanwhile, so that the next
   * child of the name inherits its receipts. A later record is that child's.
   */
  private void withRecordBefore(
      Version version, String child, int attempt, Consumer<Snapshot> action) {
    shared.threads.read(
        () -> readUnlessDamaged(child),
        found -> shared.threads.execute(() -> {
          if (found.filter(entry -> entry.written().compareTo(version) >= 0).isPresent()) {
            removePages(child, version, true);
          } else {
            action.accept(
                found.map(entry -> entry.stateOf(entry.desired().startId())).orElse(Snapshot.NONE));
          }
        }),
        failed -> shared.threads.execute(() -> {
          if (shared
              .state
              .get()
              .heldSegments()
              .grant(segment)
              .equals(Optional.of(version.grant()))) {
            if (attempt == 1) {
              StoreLog.LOG.recordDeletedLater(child, Thrown.text(failed));
            }
            shared.threads.after(
                REREAD.after(attempt), () -> withRecordBefore(version, child, attempt + 1, action));
          }
        }));
  }

  /** No repetition could decode a damaged record, and only its deletion makes the name usable again. */
  private Optional<ChildEntry> readUnlessDamaged(String child) {
    String key = stateKey(child);
    return pendingWrites
        .inFlight(child)
        .or(() -> shared.registry.readFrame(key, Consistency.ACKNOWLEDGED).flatMap(frame -> {
          try {
            return Optional.of(
                EntryCodec.read(key, frame).orElseThrow(NewerStateException::unknownFormat));
          } catch (RuntimeException damaged) {
            LedgerLog.LOG.outboxUnknown(child, damaged);
            return Optional.empty();
          }
        }));
  }

  private void delete(
      String child,
      StoredSpec spec,
      Version version,
      Snapshot record,
      Ledger remainder,
      boolean mayHavePages) {
    boolean startedAgain = pendingWrites
        .inFlight(child)
        .filter(entry -> entry.written().compareTo(version) > 0)
        .isPresent();
    if (record.isNone() && isStateless(spec)) {
      return;
    } else if (startedAgain) {
      removePages(child, version, mayHavePages);
      return;
    }
    DesiredState left = remainder.isEmpty()
        ? new DesiredState.SavedState(DesiredState.NO_OPERATION, Snapshot.DROPPED)
        : new DesiredState.SavedState(
            OperationIds.REMAINDER, remainder.replaceIn(Snapshot.DROPPED));
    var _ = pendingWrites
        .write(child, new ChildEntry(left, version, version, null))
        .thenRun(() -> removePages(child, version, mayHavePages));
  }

  /**
   * The entry says that the child is gone, so nothing needs its pages, whatever has become of the write of its empty
   * state.
   */
  private void removePages(String child, Version version, boolean mayHavePages) {
    if (mayHavePages) {
      pages(child).removeBefore(new TombstoneHorizon(version));
    }
  }

  /** The record that an activation starts with. A new child inherits the receipts that its predecessor has left. */
  Snapshot recordFor(UUID startId, ChildEntry stored) {
    Snapshot own = stored.stateOf(startId);
    UUID writer = stored.desired().startId();
    return writer.equals(startId)
        ? own
        : Ledger.remainderOf(stored.stateOf(writer)).replaceIn(own);
  }
}
