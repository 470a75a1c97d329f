package io.supervised.engine.child.entity;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.MailboxTask;
import io.supervised.engine.child.StateOperations;
import io.supervised.engine.child.bean.RecordMethods;
import io.supervised.engine.child.commit.CommitContext;
import io.supervised.engine.child.commit.Creation;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.delivery.NodeDeliveries;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Tells the holder what one activation knows about its entity, records its uses, ends it after its events, and makes way for its successor. Thread-safe. */
public final class EntityLife {

  private static final Duration MAX_WAIT_FOR_END = Duration.ofSeconds(1);
  private static final long RECORD_TIMEOUT_MILLIS = 1_000;

  private final EntityActivation child;

  /** Its monitor guards the creation of the keeper. */
  private final CommitContext commits;

  private final Creation creation;
  private final NodeDeliveries deliveries;
  private final ChildThreads threads;

  /** The time up to which the entry covers uses, in epoch milliseconds. */
  private volatile long recordedUntil;

  /** When the termination was first seen, by {@link System#nanoTime}. */
  private volatile OptionalLong endingSince = OptionalLong.empty();

  private volatile boolean used;
  private volatile boolean recordRead;
  private volatile boolean refusesEvents;
  private @Nullable CompletableFuture<OptionalLong> recording;

  public EntityLife(
      EntityActivation child,
      CommitContext commits,
      NodeDeliveries deliveries,
      ChildThreads threads) {
    this.child = child;
    this.commits = commits;
    this.creation = commits.creation();
    this.deliveries = deliveries;
    this.threads = threads;
    this.recordedUntil = hasInheritedIdleTime() ? child.plan().usedUntil() : 0;
  }

  private boolean hasInheritedIdleTime() {
    return child.plan().usedUntil() != Long.MAX_VALUE;
  }

  private long now() {
    return deliveries.clock().millis();
  }

  /** What this activation knows of its acknowledged record. Never blocks. */
  public EntityRecord record() {
    StateKeeper keeper = commits.keeper();
    if (child.replicatedLedger().terminating()) {
      return EntityRecord.TERMINATED;
    } else if (keeper == null || child.bean().entity().isEmpty()) {
      return EntityRecord.RETAINED;
    } else if (creation.isPending()) {
      return EntityRecord.NONE;
    } else if (!keeper.isLoaded() || !creation.isReplicated() || hasCommittedTermination(keeper)) {
      return EntityRecord.UNKNOWN;
    }
    return !used && hasNoWork() && keysPreventExpiryUntil() <= now()
        ? EntityRecord.IDLE
        : EntityRecord.RETAINED;
  }

  /** A termination under the lock of a unit of work can still be rolled back, and that unit may be the one that asks. */
  private boolean hasCommittedTermination(StateKeeper keeper) {
    return child.isTerminating()
        && Ledger.isTerminating(keeper.checkpoint())
        && !commits.isLocked();
  }

  /** False if the record has been read, and has neither an intent nor a decision of a unit of work. */
  public boolean mayBeInUnit() {
    StateKeeper keeper = commits.keeper();
    return keeper != null
        && (!keeper.isLoaded()
            || commits.isLocked()
            || !keeper.ledger().get().units().isEmpty());
  }

  /** Such an entity answers no call, so a caller had better wait for its end. The wait is short, because a receiver may be the one that asks. */
  private boolean isAboutToEnd() {
    if (!child.replicatedLedger().terminating()) {
      return false;
    } else if (endingSince.isEmpty()) {
      endingSince = OptionalLong.of(System.nanoTime());
    }
    return System.nanoTime() - endingSince.getAsLong() < MAX_WAIT_FOR_END.toNanos();
  }

  /** Whether the holder is about to end the entity, so that no timer may run. */
  public boolean hasNothingToRetain() {
    return creation.isPending() || isOverdue();
  }

  /** The time until an activation that has been idle for this long must end, whatever its idle timeout; empty if there is no such time. */
  public Optional<Duration> untilEnd(long idleNanos) {
    return creation.isPending()
        ? Optional.of(Creation.TIMEOUT.minusNanos(idleNanos))
        : untilExpiry().filter(any -> isExpiring() || hasNoWork());
  }

  // ---- expiry

  /** Only earlier activations can have been idle for that long, because an idle one is passivated first. */
  private Optional<Duration> untilExpiry() {
    return used || !hasInheritedIdleTime()
        ? Optional.empty()
        : child
            .bean()
            .expiry()
            .map(expiry -> expiry.minusMillis(now() - child.plan().usedUntil()))
            .map(left -> isExpiring() ? left : postponedByKeys(left));
  }

  /** The time until the child may expire, given the time until it has been idle for long enough. */
  public Duration postponedByKeys(Duration left) {
    Duration retention = Duration.ofMillis(keysPreventExpiryUntil() - now());
    return retention.compareTo(left) > 0 ? retention : left;
  }

  /** As {@link NodeDeliveries#keysPreventExpiryUntil}. */
  public long keysPreventExpiryUntil() {
    return deliveries.keysPreventExpiryUntil(
        child.bean(), () -> child.currentLedger().keys());
  }

  /** Whether the holder has activated an expired entity to announce its end. What the new instance schedules does not retain it. */
  private boolean isExpiring() {
    return child.plan().usedUntil() == 0;
  }

  /** As for a passivated entity, a pending delivery or a missed cron tick comes before the expiry. */
  private boolean hasNoWork() {
    return child.currentLedger().work().isNone()
        && !commits.isLocked()
        && child.bean().crons().isEmpty()
        && !child.holdsResources();
  }

  private boolean isOverdue() {
    return untilExpiry().filter(left -> left.toMillis() <= 0).isPresent()
        && (isExpiring() || hasNoWork());
  }

  /**
   * Makes sure that the next holder does not take an entity that is about to be used for idle. Blocks for one write if the entry does not cover the
   * present time. Returns false if that write is not confirmed, or the entity has expired.
   */
  public boolean recordUse() {
    if (child.bean().expiry().isPresent() && now() > recordedUntil && !extendRecord()) {
      return false;
    }
    if (!used) { // avoids a contended write in every call
      used = true;
    }
    return true;
  }

  private boolean extendRecord() {
    CompletableFuture<OptionalLong> until = requestRecord();
    if (child.isStoreRefusing() && !isOverdue()) {
      return true; // reads continue while the store fails, and the write follows when it returns
    }
    try {
      OptionalLong confirmed = Waits.get(until, RECORD_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
      confirmed.ifPresent(time -> recordedUntil = time);
      return confirmed.isPresent();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException unconfirmed) {
      ChildLog.LOG.debugf(
          unconfirmed, "the use of '%s' is not recorded yet", child.plan().name());
      return false;
    }
  }

  /** The calls that arrive during a write share it. */
  private synchronized CompletableFuture<OptionalLong> requestRecord() {
    if (recording == null || recording.isDone()) {
      recording = child.reportUse().toCompletableFuture();
    }
    return recording;
  }

  // ---- messages and durable events, which a termination must not delete

  /** Called during the start, before any code of the bean runs. */
  public void onRecordRead() {
    recordRead = true;
  }

  /** False if the record has been read, and the outbox has no reliable message. */
  public boolean mayHaveMessages() {
    return !recordRead || child.currentLedger().hasMessages();
  }

  public boolean hasEvents() {
    return child.currentLedger().hasEvents();
  }

  /** Returns true if the child has no undelivered event. It then accepts no further one, so that the caller can terminate it at once. */
  public boolean closeForEvents() {
    StateKeeper keeper;
    synchronized (commits) {
      keeper = commits.keeper();
      if (keeper == null) {
        refusesEvents = true;
        return true;
      }
    }
    synchronized (keeper.ledger()) {
      refusesEvents = !hasEvents();
      return refusesEvents;
    }
  }

  /** Called under the lock of the ledger. */
  public void checkAcceptsEvents() {
    if (refusesEvents) {
      throw commits.outcomeUnknown(WriteOutcome.ACTIVATION_ENDED.description());
    }
  }

  /**
   * Makes the child terminate itself, which it does once it has delivered its outbox. Completes with false if it has to be asked again.
   *
   * @param awaited whether a call of the child waits for the result, so that the termination must commit with that call
   * @param forced whether it waits for the events alone, even if the child has already committed another termination
   * @param begins runs before the termination enters the ledger. It does not run if an earlier call has ended the entity; the result is then
   *     whether that end is replicated.
   */
  public CompletionStage<Boolean> commitTermination(
      boolean awaited, boolean forced, Runnable begins) {
    if (awaited) {
      begins.run();
      return CompletableFuture.supplyAsync(() -> child.ledger().terminate(), threads.callbacks());
    }
    return MailboxTask.submitSave(child, false, () -> {
      boolean hasMessages = mayHaveMessages();
      if (hasCommittedEnd() && !(forced && hasMessages)) {
        return child
            .requireKeeper()
            .amend(UnaryOperator.identity())
            .thenApply(WriteOutcome::isSafe);
      }
      begins.run();
      return hasMessages && !forced
          ? child.ledger().terminateAfterOutbox()
          : child.ledger().terminateAfterEvents(false);
    });
  }

  /** Whether an entity has committed its termination, which need not be replicated yet. Remains valid after the activation has ended. */
  public boolean hasCommittedEnd() {
    StateKeeper keeper = commits.keeper();
    return keeper != null
        && child.bean().entity().isPresent()
        && keeper.isLoaded()
        && Ledger.isTerminating(keeper.checkpoint());
  }

  /** As {@link #commitTermination}, for an entity that has expired. The holder repeats it until it has committed. */
  public void expire() {
    var _ = MailboxTask.submitSave(child, false, () -> child.ledger().terminateAfterEvents(true));
  }

  // ---- succession

  /**
   * Whether a receiver of the last messages of an entity has not answered, possibly because it waits for that entity, or its last durable events
   * are overdue.
   */
  public boolean isStalled() {
    Ledger replicated = child.replicatedLedger();
    if (replicated.terminating() && replicated.hasEvents() && !isAboutToEnd()) {
      return true;
    }
    return child.bean().entity().isPresent()
        && child
            .usedLedger()
            .filter(ledger -> ledger.failures().hasStalledTermination())
            .isPresent();
  }

  /** Whether a call of a unit of work has to wait. Its intent would replace the predecessor's record, and an abort would then delete the outbox. */
  public boolean waitsForSuccession(Delivery call) {
    return creation.isPending() && call.joins() != null && child.plan().state().isSuccessor();
  }

  /**
   * Whether a call to a terminating child is to be sent again. It fails instead if the outbox is stuck and no successor can take over, because two
   * terminating children may wait for each other. Called in the child's turn, unless the call is concurrent.
   */
  public boolean postpones(Delivery call) {
    if (call.method().filter(RecordMethods::declares).isPresent()) {
      return child.currentLedger().backlog().outgoing() == 0; // a receiver may be the one that asks
    }
    boolean stalled = isStalled();
    boolean willMakeWay = child.bean().entity().isPresent() && hasEvents();
    return makeWayFor(call, stalled)
        || (!stalled && (willMakeWay || !child.currentLedger().backlog().isFailing()));
  }

  /**
   * Replaces an entity that has deleted itself with the one that a call would create, if that call must not wait for the outbox. Entities that
   * send their last messages to each other would otherwise wait for ever. The successor has an empty state and continues the deliveries; the call
   * reaches it when it is sent again.
   *
   * @return whether the call is to be sent again
   */
  private boolean makeWayFor(Delivery call, boolean stalled) {
    boolean cancellable =
        !deliveries.undeliverableMethods(child.bean().type()).methods().isEmpty();
    boolean isMessage = call.identity() instanceof CallIdentity.Sequenced;
    if (child.bean().entity().isEmpty()
        || call.isConcurrent()
        || call.joins() != null
        || !(stalled || (isMessage && !cancellable))) {
      return false;
    } else if (!call.mayCreate()) {
      return call.isDirect();
    }
    StateKeeper keeper = child.requireKeeper();
    Snapshot last = keeper.checkpoint();
    Ledger ledger = keeper.ledger().read(last);
    if (ledger.terminating()
        && !ledger.isFinished()
        && child.hasRunPermit()
        && !child.isStoreRefusing()) {
      Snapshot next = child.ledger().ofSuccessor(ledger).replaceIn(last.emptied());
      if (!CreatingMethods.existIn(child.bean().type())) {
        var _ = new StateOperations(child, keeper).replace(last, next);
      } else if (child.replicatedLedger().terminating() && !keeper.isFrozen() && !mayBeInUnit()) {
        // A successor that is not created yet could not deliver a decision.
        keeper.discard();
        child.plan().state().offerToSuccessor(last, next);
        child.endForReload();
      }
    }
    return true;
  }
}
