package io.supervised.engine.segment.hosting;

import io.supervised.engine.child.state.StateWriter;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.HolderReader;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.StartRequest;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Writes the states of one activation to the data grid, with versions that its segment assigns. Thread-safe. */
final class ReplicatingStateWriter implements StateWriter {
  private final SegmentHost host;
  private final int segment;
  private final SegmentStates states;
  private final StartRequest activation;

  /**
   * The version of the last change to the restored state, for as long as a newer one from a store may replace it;
   * otherwise null.
   */
  private volatile @Nullable Version restoredVersion;

  /** The restored state if the archive has it and the data grid need not, until another one is written; otherwise null. */
  private volatile @Nullable Snapshot archived;

  private volatile boolean ownRecord;
  private volatile boolean opened;

  ReplicatingStateWriter(
      SegmentHost host, int segment, SegmentStates states, StartRequest activation) {
    this.host = host;
    this.segment = segment;
    this.states = states;
    this.activation = activation;
  }

  @Override
  public Snapshot open() {
    HolderReader.CurrentState current = states.readFor(activation);
    Optional<ChildEntry> saved = current.entry();
    Version changed = saved.map(ChildEntry::decided).orElse(Version.NONE);
    restoredVersion = host.restored().mayBeOutdated(changed) ? changed : null;
    Snapshot record =
        saved.map(entry -> states.recordFor(activation.startId(), entry)).orElse(Snapshot.NONE);
    states.seen(activation.child(), record);
    saved.ifPresent(this::found);
    if (!opened) {
      opened = true;
      states.setMayHavePages(activation.child(), ownRecord);
    }
    archived = current.archived() && !states.belongsInGrid(activation, record) && ownRecord
        ? record
        : null;
    return record;
  }

  /** Notes the entry from which the activation reads its record. */
  void found(ChildEntry saved) {
    ownRecord = saved.desired().startId().equals(activation.startId());
  }

  @Override
  public UUID startId() {
    return activation.startId();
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
    states.seen(activation.child(), state);
    if (state.hasSameContent(archived)) {
      return host.askDirectly(
          segment,
          WriteOutcome.LEASE_LOST,
          holder -> holder.keepState(activation.child(), activation.token(), state));
    }
    archived = null;
    Version unchangedSince = restoredVersion;
    return host.askDirectly(
        segment,
        WriteOutcome.LEASE_LOST,
        holder -> holder.writeState(activation.child(), activation.token(), state, unchangedSince));
  }

  @Override
  public boolean hasNewerState() {
    return newerState().isPresent();
  }

  @Override
  public void discardNewerState() {
    String key = RegistryKey.stateOf(host.reader().key(segment, activation.child()));
    try {
      newerState().ifPresent(lost -> {
        restoredVersion = null;
        host.events().stateDiscarded(key, lost);
      });
    } catch (RuntimeException unreadable) { // must not fail the write
      SegmentLog.LOG.debugf(unreadable, "state of '%s' not read", activation.child());
    }
  }

  private Optional<ChildEntry> newerState() {
    Version restored = restoredVersion;
    return restored == null
        ? Optional.empty()
        : states
            .readReplicated(activation.child())
            .filter(entry -> entry.decided().compareTo(restored) > 0);
  }

  /** The newest state that the activation may start with, apart from its {@link StateRow}. Blocks. */
  Optional<ChildEntry> storedState() {
    return states.readFor(activation).entry();
  }

  /** Assigns a state the next version without writing it; empty if the activation may no longer write. Blocks. */
  Optional<ChildEntry> reserve(Snapshot state) {
    return host.ask(
            segment,
            Optional.<ChildEntry>empty(),
            holder -> CompletableFuture.completedStage(
                holder.reserveState(activation.child(), activation.token(), state)))
        .join();
  }

  @Override
  public byte[] readPage(String page) {
    return new StoredPages(host, segment, activation.child()).read(page);
  }

  @Override
  public CompletionStage<WriteOutcome> writePage(String page, byte[] content) {
    String name = RegistryLookup.pageName(segment, activation.child(), page);
    states.setMayHavePages(activation.child(), true);
    return host.ask(
        segment,
        WriteOutcome.LEASE_LOST,
        holder -> holder
            .reserveState(
                activation.child(),
                activation.token(),
                new Snapshot(0, content).withOldestLineage())
            .map(entry -> states.pendingWrites().write(name, entry))
            .orElseGet(WriteOutcome.ACTIVATION_ENDED::completed));
  }

  @Override
  public CompletionStage<Boolean> isTerminated() {
    return host.ask(segment, false, holder -> {
      ChildEntry entry = holder.known(activation.child());
      return CompletableFuture.completedStage(entry != null
          && entry.describesChild()
          && !entry.isPassivated()
          && !(entry.shouldRun() && entry.desired().startId().equals(activation.startId())));
    });
  }
}
