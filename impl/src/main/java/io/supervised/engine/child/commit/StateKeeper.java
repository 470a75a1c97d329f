package io.supervised.engine.child.commit;

import static java.util.Objects.requireNonNull;

import io.supervised.SerializationException;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.ledger.RecordPages;
import io.supervised.engine.child.ledger.UnitFacts;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.state.InstanceState;
import io.supervised.engine.child.state.StateOwner;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.child.state.StateWriter;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Holds the checkpoint of one activation, which is its state after the last answered call, and rolls the instance back
 * to it.
 *
 * <p>Thread-safe. No code of the bean runs under this object's monitor, so an activation that hangs can still be
 * closed.
 */
public final class StateKeeper {
  private static final int SNAPSHOT_ATTEMPTS = 3;

  private final CommitContext child;
  private final StateRules rules;
  private final Codec codec;
  private final CheckpointReplication replication;

  private final SnapshotLock snapshots = new SnapshotLock();
  private final WorkingLedger ledger;
  private volatile boolean loaded;

  /** Null unless the restored state has left something to remember. */
  private volatile @Nullable InstanceState retained;

  private volatile @Nullable StateOwner subject;
  private volatile Snapshot checkpoint = Snapshot.NONE;

  /** Whether a call may have changed the instance since the checkpoint. */
  private volatile boolean stale = true;

  /** Whether a caller may have seen the state. */
  private volatile boolean used;

  /** Whether the instance can no longer be trusted, so that the checkpoint is final. */
  private volatile boolean frozen;

  private volatile @Nullable Thread inRollbackCallbacks;
  private volatile @Nullable SnapshotFailure failure;
  private boolean failureLogged;

  /** The reason why the state cannot be saved, and the time of the first failure. */
  public record SnapshotFailure(Throwable cause, Instant since) {}

  public StateKeeper(CommitContext child, StateRules rules, Codec codec, StateWriter writer) {
    this.child = child;
    this.rules = rules;
    this.codec = codec;
    this.ledger = new WorkingLedger(writer);
    this.replication = new CheckpointReplication(child, writer, () -> checkpoint, ledger);
  }

  public CheckpointReplication replication() {
    return replication;
  }

  public StateRules rules() {
    return rules;
  }

  public WorkingLedger ledger() {
    return ledger;
  }

  SnapshotLock snapshotLock() {
    return snapshots;
  }

  public Snapshot checkpoint() {
    return checkpoint;
  }

  /** Reads the saved record, once. An instance may use the ledger before its state is restored. May block and throw. */
  public void load() {
    if (loaded) {
      return;
    }
    synchronized (snapshots) {
      if (!loaded) {
        StateWriter writer = replication.writer();
        Snapshot record =
            RecordPages.completeIntent(writer.open(), writer::readPage).logged(child.childName());
        Ledger saved = ledger.read(record);
        UnitFacts.Intent intent = saved.units().intent();
        checkpoint = intent == null
            ? record
            : ledger.write(saved.withUnits(units -> units.withIntent(null)), record);
        ledger.resetTo(checkpoint);
        replication.restored(checkpoint);
        if (intent != null) {
          replication.setLock(new UnitLock(intent.id(), intent.creates(), checkpoint, intent));
        }
        child.creation().loaded(writer.hasOwnRecord() && (intent == null || !intent.creates()));
        if (intent != null) {
          child.creation().promise();
        }
        stale = !rules.isStateless();
        loaded = true;
      }
    }
  }

  public boolean isLoaded() {
    return loaded;
  }

  /**
   * Restores a new instance; throws whatever its code throws.
   *
   * @return the record that it was restored from
   */
  public Snapshot open(StateOwner created) throws Exception {
    load();
    Snapshot stored = checkpoint;
    restore(created);
    takeInitialCheckpoint();
    replication.restored(checkpoint);
    if (!rules.callbacks().afterRestore().isEmpty()) {
      StateRules.invoke(created, rules.callbacks().afterRestore());
      takeInitialCheckpoint();
    }
    return stored;
  }

  private void restore(StateOwner created) throws Exception {
    Snapshot saved = Ledger.strip(checkpoint);
    if (!rules.isStateless()) {
      InstanceState state = instanceState();
      state.begin(created);
      if (!saved.isNone()) {
        state.restore(child.childName(), created, saved, codec);
      }
      retain(state);
    }
    subject = created;
  }

  private void retain(InstanceState state) {
    retained = state.isBlank() ? null : state;
  }

  /** Whether the state has values for which this release has no field. */
  public boolean hasUnknownValues() {
    InstanceState state = retained;
    return state != null && state.hasUnknownValues();
  }

  private InstanceState instanceState() {
    InstanceState state = retained;
    return state == null ? new InstanceState(rules) : state;
  }

  private void takeInitialCheckpoint() {
    try {
      if (rules.hasCheckpoints()) {
        takeCheckpoint();
      }
    } catch (Exception | Error failed) {
      // Nothing is unsaved yet, and a bean may need a first call before it has a snapshot.
      ChildLog.LOG.tracef(failed, "no initial checkpoint of child '%s'", child.childName());
    }
  }

  // ---- checkpoints

  /** Serializes the present state; throws whatever the code of the instance throws. */
  public Snapshot snapshot() throws Exception {
    return snapshot(codec, false);
  }

  private Snapshot snapshot(Codec with, boolean forLedger) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try {
        Ledger pending = ledger.get();
        InstanceState instance = instanceState();
        // A bean without state carries along whatever an earlier release has left.
        Snapshot state = rules.isStateless()
            ? checkpoint
            : instance.take(requireNonNull(subject), with, forLedger || !pending.isEmpty());
        if (instance.hasUnknownValues()) { // they may have arrived with an argument
          retained = instance;
        }
        return ledger.write(pending, state).withLineage(checkpoint.lineageRound());
      } catch (RuntimeException failed) {
        if (attempt == SNAPSHOT_ATTEMPTS || !isRace(failed)) {
          throw failed;
        }
      }
    }
  }

  /** Makes the present state the checkpoint; false if the checkpoint is final. */
  boolean takeCheckpoint() throws Exception {
    synchronized (snapshots) {
      stale = true;
      return !frozen && setCheckpoint(snapshot());
    }
  }

  private synchronized boolean setCheckpoint(Snapshot state) {
    if (frozen) {
      return false;
    }
    if (!state.hasSameContent(checkpoint)) {
      checkpoint = state;
    }
    stale = false;
    failure = null;
    return true;
  }

  /** Takes a checkpoint, or reports the failure and returns false. */
  public boolean tryCheckpoint() {
    try {
      return takeCheckpoint();
    } catch (Exception | Error failed) {
      report(failed);
      return false;
    }
  }

  /**
   * A work loop or concurrent call has changed a collection during the snapshot. The last snapshot runs after they have
   * ended.
   */
  private static boolean isRace(Throwable failure) {
    return failure instanceof ConcurrentModificationException
        || failure.getCause() instanceof ConcurrentModificationException;
  }

  /**
   * Whether a snapshot has failed on a value that no later attempt can save. A stop still saves a state that is merely
   * too large.
   */
  static boolean isUnsupportedValue(Throwable failure) {
    return failure instanceof SerializationException refused
        && !StateSerialization.isTooLarge(refused)
        && !isRace(failure);
  }

  void report(Throwable cause) {
    if (isRace(cause)) {
      return;
    }
    boolean first;
    synchronized (this) {
      failure =
          new SnapshotFailure(cause, failure().map(SnapshotFailure::since).orElseGet(Instant::now));
      first = !failureLogged;
      failureLogged = true;
    }
    if (first) {
      ChildLog.LOG.unsaved(child.childName(), cause);
    }
  }

  /** Present if the last snapshot failed. */
  public Optional<SnapshotFailure> failure() {
    return Optional.ofNullable(failure);
  }

  /** Whether the checkpoint is known to equal the state of the instance. */
  public boolean isCurrent() {
    return !stale && !child.hasBackgroundWork();
  }

  /** The {@code stateVersion} that a node needs to run the child; 0 if it has no state to hand off. */
  public int requiredVersion() {
    return used && !isCurrent() ? rules.version() : checkpoint.version();
  }

  /** The present state, to roll back to; null if it cannot be saved. */
  public @Nullable Snapshot savepoint() {
    return isCurrent() || tryCheckpoint() ? checkpoint : null;
  }

  public void markStale() {
    stale = true;
  }

  void markUsed() {
    used = true;
  }

  /** Whether the instance still has the state that it restored. Called between calls. */
  public boolean isUnchanged() {
    Snapshot present = savepoint();
    return present != null && replication.isRestored(present);
  }

  // ---- rollback

  /**
   * Returns to a savepoint, with a new instance if the running one cannot be reset. Ends the activation if neither
   * works.
   */
  public void rollBack(Snapshot savepoint) {
    synchronized (snapshots) {
      if (!setCheckpoint(savepoint) || restoreInPlace(savepoint)) {
        return;
      }
    }
    if (child.isInstanceShared()) { // the other users would continue on the old instance
      freeze();
      child.reload();
      return;
    }
    try {
      child.replaceInstance(replacement -> {
        restore(replacement);
        StateRules.invoke(replacement, rules.callbacks().afterRestore());
      });
      markStale();
    } catch (Exception | Error failed) {
      freeze();
      child.ending().failState(failed);
    }
  }

  /** Returns the running instance to a savepoint; false if it has another state afterwards. */
  boolean restoreInPlace(Snapshot savepoint) {
    synchronized (snapshots) {
      ledger.resetTo(savepoint);
      if (hasState(savepoint)) {
        return true;
      }
      try {
        StateOwner running = requireNonNull(subject);
        InstanceState state = instanceState();
        if (state.overwrite(child.childName(), running, Ledger.strip(savepoint), codec)) {
          retain(state); // another release may have written the intent of a unit of work
          inRollbackCallbacks = Thread.currentThread();
          StateRules.invoke(running, rules.callbacks().afterRollback());
          return true;
        }
      } catch (Exception | Error failed) {
        ChildLog.LOG.debugf(
            failed, "child '%s' needs a new instance for a rollback", child.childName());
      } finally {
        inRollbackCallbacks = null;
      }
      return false;
    }
  }

  /** As {@link InstanceState#watchObjects}. */
  BooleanSupplier watchObjects() {
    return instanceState().watchObjects(requireNonNull(subject), codec);
  }

  /** Whether this thread runs the callbacks that follow a rollback. */
  public boolean isInRollbackCallbacks() {
    return inRollbackCallbacks == Thread.currentThread();
  }

  /** Whether the bean's state, without the ledger, differs from the checkpoint or cannot be saved. */
  public boolean hasChangedState() {
    try {
      return !Ledger.strip(snapshot()).hasSameContent(Ledger.strip(checkpoint));
    } catch (Exception | Error unsaved) {
      return true;
    }
  }

  public boolean hasState(Snapshot expected) {
    try {
      return snapshot().hasSameContent(expected);
    } catch (Exception | Error halfChanged) {
      return false;
    }
  }

  // ---- units of work

  public Codec codec() {
    return codec;
  }

  /** The running instance. */
  public StateOwner subject() {
    return requireNonNull(subject);
  }

  /** Null unless a unit holds the record. */
  public @Nullable UnitLock unitLock() {
    return replication.lock();
  }

  /**
   * Makes the changes of the following calls depend on the outcome of a unit. Called in the child's turn; throws if the
   * state cannot be saved.
   */
  public UnitLock lock(UnitId id) {
    Snapshot before = savepoint();
    try {
      if (before == null || !LedgerSection.fits(before)) {
        before = snapshot(codec, true);
      }
    } catch (Exception unsaved) {
      throw ChildLog.LOG.noSavepoint(child.childName(), unsaved.toString());
    }
    UnitLock lock = new UnitLock(id, child.creation().isPending(), before, null);
    replication.setLock(lock);
    return lock;
  }

  /**
   * Keeps or undoes the changes of the unit, without writing. Called in the child's turn; false if the checkpoint is
   * final, so that the next activation must do it.
   */
  public boolean unlock(boolean commit) {
    Snapshot next = requireNonNull(unitLock()).recordAfter(commit, checkpoint);
    if (!next.hasSameContent(checkpoint)) {
      return unlockAt(next);
    } else if (frozen) {
      return false;
    }
    replication.setLock(null);
    return true;
  }

  /** After a failure, the final checkpoint has either the intent or its outcome, but never the instance's old state. */
  private boolean unlockAt(Snapshot next) {
    try {
      var _ = ledger.read(next); // an unreadable record must not replace the intent
      if (!setCheckpoint(next)) {
        return false;
      }
      replication.setLock(null);
      rollBack(next);
      return true;
    } catch (RuntimeException | Error failed) {
      freeze();
      LedgerLog.LOG.outcomeNotApplied(child.childName(), failed);
      child.reload();
      return false;
    }
  }

  // ---- writes

  /**
   * Changes the ledger, also in the checkpoint, and replicates that. Takes no snapshot, so it also works after a crash.
   * Called in the child's turn, or a rollback could undo the change.
   */
  public CompletableFuture<WriteOutcome> amend(UnaryOperator<Ledger> change) {
    amendUnwritten(change);
    return replication.write();
  }

  /** Leaves the change of {@link #amend} to the next write. */
  public void amendUnwritten(UnaryOperator<Ledger> change) {
    synchronized (snapshots) {
      synchronized (this) {
        checkpoint = ledger.amend(change, checkpoint);
      }
    }
  }

  /** Takes a checkpoint and replicates it; completes with false if either fails. */
  public CompletionStage<Boolean> save() {
    return tryCheckpoint()
        ? replication.write().thenApply(WriteOutcome::isSafe)
        : CompletableFuture.completedStage(false);
  }

  /**
   * Takes a checkpoint in the child's turn, and replicates it if the durability or the caller asks for that. Throws what the snapshot
   * throws.
   */
  public CompletableFuture<WriteOutcome> commitBetweenCalls(boolean replicate) throws Exception {
    markUsed();
    try {
      if (!takeCheckpoint()) {
        return WriteOutcome.ACTIVATION_ENDED.completed();
      }
    } catch (Exception | Error failed) {
      report(failed);
      throw failed;
    }
    return replicate || rules.replicatesEachCall()
        ? replication.write()
        : WriteOutcome.NOT_NEEDED.completed();
  }

  public @Nullable Object copyOf(@Nullable Object result) {
    return codec.isolate(result, "result");
  }

  public @Nullable Object[] copyOfArguments(@Nullable Object[] arguments) {
    return codec.isolateAll(arguments, "argument");
  }

  // ---- the end

  /** Takes no further checkpoint. */
  public synchronized void freeze() {
    frozen = true;
  }

  /** Makes a savepoint the final checkpoint: that of a concurrent call may include changes that were rolled back. */
  synchronized void freezeAt(Snapshot savepoint) {
    if (!savepoint.hasSameContent(checkpoint) && setCheckpoint(savepoint)) {
      var _ = replication.write();
    }
    freeze();
  }

  /**
   * Makes an operator's state the final checkpoint and replicates it. The caller then reloads the child.
   *
   * @return empty if the checkpoint is final or no longer the expected one, which a concurrent call can cause
   */
  public synchronized Optional<CompletableFuture<WriteOutcome>> replace(
      Snapshot expected, Snapshot next) {
    if (!expected.hasSameContent(checkpoint)
        || !setCheckpoint(next.withLineage(checkpoint.lineageRound()))) {
      return Optional.empty();
    }
    freeze();
    return Optional.of(replication.write());
  }

  public boolean isFrozen() {
    return frozen;
  }

  /** Runs the last callbacks of a graceful stop, then writes the state; throws what its snapshot throws. */
  public void saveLast() throws Exception {
    if (!frozen && unitLock() == null && (!runLastCallbacks() || takeLastCheckpoint())) {
      closeAfterWrite();
    }
  }

  /** The stop cannot be refused, and a state beyond the size limit is better than a lost one. */
  private boolean takeLastCheckpoint() throws Exception {
    if (replication.writer().isDeleted() && ledger.get().isEmpty()) {
      return true; // only a ledger outlasts its entity
    }
    try {
      return takeCheckpoint();
    } catch (SerializationException perhapsTooLarge) {
      return setCheckpoint(snapshot(codec.withMaxBytes(StateRules.HARD_LIMIT), false));
    }
  }

  /** False if they failed, so that the checkpoint from before them counts. */
  private boolean runLastCallbacks() {
    List<Method> callbacks = rules.callbacks().beforeLastSnapshot();
    if (callbacks.isEmpty()) {
      return true;
    }
    markUsed();
    var _ = savepoint();
    try {
      StateRules.invoke(requireNonNull(subject), callbacks);
      return true;
    } catch (Exception | Error failed) {
      ChildLog.LOG.callbackFailed(child.childName(), failed);
      return false;
    }
  }

  /** Leaves the checkpoint to the next activation, unless {@link #saveLast} has. Runs no code of the bean. */
  public synchronized void close() {
    if (used && !rules.replicatesEachCall()) {
      closeAfterWrite();
    } else {
      discard();
    }
  }

  private synchronized void closeAfterWrite() {
    if (!(rules.isStateless() && replication.isRestored(checkpoint))) {
      var _ = replication.write(); // the segment waits for it before a handoff
    }
    discard();
  }

  /** Writes nothing more. */
  public synchronized void discard() {
    frozen = true;
    replication.close();
  }
}
