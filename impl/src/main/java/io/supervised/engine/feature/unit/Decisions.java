package io.supervised.engine.feature.unit;

import io.supervised.engine.base.thread.TaskClock;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.commit.CommitContext;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.UnitFacts;
import io.supervised.engine.child.ledger.UnitFacts.Decision;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.child.unit.OpenUnit;
import io.supervised.engine.child.unit.UnitRequest;
import io.supervised.engine.child.unit.UnitRequest.Kind;
import io.supervised.engine.child.unit.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Delivers the decisions of one activation to their participants once they are replicated, and then drops them from the
 * ledger. They bypass the outbox, in which an earlier message could be waiting for the lock that they release.
 * Thread-safe.
 */
final class Decisions {

  private static final Duration LINGER = Duration.ofSeconds(3);

  private final LiveChild child;
  private final CommitContext context;
  private final StateKeeper keeper;
  private final NodeUnits node;

  /** The acknowledged decisions, for as long as the replicated ledger has them. */
  private final Map<UnitId, Progress> acknowledged = new ConcurrentHashMap<>();

  private final AtomicBoolean writing = new AtomicBoolean();

  /** Whether the last write had a decision, or has failed and may have left one or an ended intent. */
  private volatile boolean stored;

  /** Whether the replicated record may have an intent. */
  private volatile boolean intentStored;

  private static final class Progress {
    final Instant since = TaskClock.current().now();
    final Set<String> waitingFor = ConcurrentHashMap.newKeySet();
    final CompletableFuture<Void> applied = new CompletableFuture<>();
  }

  Decisions(LiveChild child, StateKeeper keeper, NodeUnits node) {
    this.child = child;
    this.context = child.commitContext();
    this.keeper = keeper;
    this.node = node;
    this.intentStored = keeper.unitLock() != null;
  }

  /**
   * The change that enters a decision in the ledger. It drops the applied ones, which saves a busy coordinator that
   * write.
   */
  UnaryOperator<Ledger> deciding(UnitId id, List<String> participants) {
    return ledger -> ledger.withUnits(units -> {
      UnitFacts remaining = units.without(this::isApplied);
      return participants.isEmpty() ? remaining : remaining.with(new Decision(id, participants));
    });
  }

  boolean isAcknowledged(UnitId id) {
    return acknowledged.containsKey(id);
  }

  private boolean isApplied(UnitId id) {
    Progress progress = acknowledged.get(id);
    return progress != null && progress.waitingFor.isEmpty();
  }

  boolean isEmpty() {
    return !stored && keeper.ledger().get().units().decisions().isEmpty();
  }

  /** Called in the order of the writes. Does not block. */
  void written(Ledger ledger, WriteOutcome outcome) {
    List<Decision> decisions = ledger.units().decisions();
    boolean locked = ledger.units().intent() != null;
    intentStored = locked || (intentStored && !outcome.isSafe());
    // Invariant S11: participants commit only once the decision is replicated.
    if (!outcome.isSafe()) {
      stored |= !decisions.isEmpty() || (intentStored && !locked); // nobody repeats an abort
      return;
    }
    stored = !decisions.isEmpty();
    acknowledged.keySet().removeIf(id -> !ledger.units().hasDecided(id));
    for (Decision decision : decisions) {
      if (!isAcknowledged(decision.id())) {
        Progress progress = new Progress();
        progress.waitingFor.addAll(decision.participants());
        acknowledged.put(decision.id(), progress);
        node.execute(() -> decision
            .participants()
            .forEach(participant -> deliver(decision.id(), participant, progress)));
      }
    }
  }

  private void deliver(UnitId id, String participant, Progress progress) {
    var _ = node.send(participant, new UnitRequest(Kind.COMMIT, id)).thenAccept(verdict -> {
      if (verdict == Verdict.COMMITTED) {
        if (progress.waitingFor.remove(participant) && progress.waitingFor.isEmpty()) {
          progress.applied.complete(null);
          if (child.isTerminating()) {
            sweep(false); // the next call waits for the end of this entity
          }
        }
      } else if (progress.waitingFor.contains(participant)
          && (!child.isRunning() || !node.later(() -> deliver(id, participant, progress)))) {
        progress.applied.completeExceptionally(context.outcomeUnknown(
            "entity '" + participant + "' has not yet applied the committed unit of work"));
      }
    });
  }

  /**
   * Completes when the participants have applied the decisions that are acknowledged by now, and fails if that
   * is left to the next activation.
   */
  CompletableFuture<Void> whenApplied() {
    return CompletableFuture.allOf(
        acknowledged.values().stream().map(each -> each.applied).toArray(CompletableFuture[]::new));
  }

  /** The same for one decision. */
  CompletionStage<Void> whenApplied(UnitId id) {
    Progress progress = acknowledged.get(id);
    return progress == null ? CompletableFuture.completedFuture(null) : progress.applied;
  }

  /** Ends the delivery of a decision that an operator has applied to all its participants. */
  void forget(UnitId id) {
    Progress progress = acknowledged.get(id);
    if (progress != null) {
      progress.waitingFor.clear();
      progress.applied.complete(null);
    }
  }

  Stream<OpenUnit> open() {
    return acknowledged.entrySet().stream()
        .map(each -> new OpenUnit(
            each.getKey(),
            child.plan().name(),
            true,
            each.getValue().waitingFor.stream().sorted().toList(),
            each.getValue().since))
        .filter(unit -> !unit.waitingFor().isEmpty());
  }

  /**
   * Replicates the decisions that are restored or whose write has failed, and drops the applied ones. To be called
   * periodically.
   *
   * @param mayLinger whether an applied decision first waits for a while, in case the next one drops it
   */
  void sweep(boolean mayLinger) {
    List<Decision> present = keeper.ledger().get().units().decisions();
    Instant limit =
        mayLinger && !child.isTerminating() ? TaskClock.current().now().minus(LINGER) : Instant.MAX;
    boolean due = present.isEmpty() && stored;
    for (Decision decision : present) {
      Progress progress = acknowledged.get(decision.id());
      due |= progress == null || (progress.waitingFor.isEmpty() && progress.since.isBefore(limit));
    }
    if (due && writing.compareAndSet(false, true)) {
      var _ =
          UnitTask.submit(child, Verdict.UNDECIDED, this::write).thenRun(() -> writing.set(false));
    }
  }

  private CompletionStage<Verdict> write() {
    if (!context.isLocked() && !keeper.isFrozen()) {
      keeper.amendUnwritten(ledger -> ledger.withUnits(units -> units.without(this::isApplied)));
    }
    return keeper.replication().write().thenApply(outcome -> Verdict.UNDECIDED);
  }
}
