package io.supervised.engine.segment;

import io.supervised.Token;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.Version;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a state of an {@link Activation} may be written, assigns its version, and orders its write with those of the child's entry. It has no
 * state of its own, so that a child keeps no instance of it in the heap. Not thread-safe.
 */
public final class ActivationWrites {

  private final Activation activation;
  private final String name;
  private final Grant grant;
  private final SegmentContext context;
  private final ReplicatedDecision decision;
  private final ChildRecord record;

  ActivationWrites(
      Activation activation,
      String name,
      Grant grant,
      SegmentContext context,
      ReplicatedDecision decision,
      ChildRecord record) {
    this.activation = activation;
    this.name = name;
    this.grant = grant;
    this.context = context;
    this.decision = decision;
    this.record = record;
  }

  /**
   * Replicates the state of an activation, unless that has ended.
   *
   * @param unchangedSince the version to retain for a state that was only restored; null for a new one
   */
  public CompletionStage<WriteOutcome> write(
      Token token, Snapshot state, @Nullable Version unchangedSince) {
    if (activation.hasEnded(token)) {
      return WriteOutcome.ACTIVATION_ENDED.completed();
    } else if (activation.isAheadOfEntry()) {
      return writeAfterEntry(token, state, unchangedSince);
    } else if (ownsState()) {
      updateWork(PendingWork.of(state));
      activation.onWriting(token, state);
      return withDueTime(
          notingState(context.states().write(name, stateEntry(state, unchangedSince))));
    }
    if (PendingWork.of(state).inUnit()) {
      // a vote or a decision that no one can read must not count
      return WriteOutcome.ACTIVATION_ENDED.completed();
    }
    boolean endedHere = grant.owns(decision.entry().decided().grant());
    if (endedHere && LedgerSection.of(state) != null) {
      // again, for the receipt of a message that was in progress
      decision.deleteStateWhenReplicated();
    }
    return endedHere
        ? decision
            .whenReplicated()
            .thenApply(known -> known ? WriteOutcome.NOT_NEEDED : WriteOutcome.LEASE_LOST)
        : WriteOutcome.SUPERSEDED.completed();
  }

  /**
   * As {@link #write}, for a state that the store is known to have. After a failover it is written nevertheless, which fences a late write of the previous holder. A
   * passivated child has no such write in flight.
   */
  public CompletionStage<WriteOutcome> keep(Token token, Snapshot state) {
    if (!activation.wasWoken()
        || activation.hasEnded(token)
        || !ownsState()
        || !context.storage().mayWrite()) {
      return write(token, state, null);
    }
    activation.setWork(PendingWork.of(state));
    return withDueTime(notingState(WriteOutcome.REPLICATED.completed()));
  }

  /**
   * Assigns a state the next version without writing it; empty if the activation has ended. A child that terminates itself still commits its last
   * transaction, with an empty state.
   */
  public Optional<ChildEntry> reserve(Token token, Snapshot state) {
    PendingWork reserved = PendingWork.of(state);
    if (activation.hasEnded(token) || (reserved.inUnit() && !ownsState())) {
      return Optional.empty();
    } else if (reserved.inUnit()) {
      activation.setWork(reserved);
    }
    return Optional.of(stateEntry(ownsState() ? state : Snapshot.DROPPED, null));
  }

  /**
   * A passivation by an earlier holder can arrive at any time, and wins against mere reports. Nothing would then wake
   * the child for the work that it has gained here, so this holder first makes the decision its own.
   */
  private void updateWork(PendingWork next) {
    boolean hasGained =
        !activation.isStarting() && !next.isNone() && !next.equals(activation.work());
    activation.setWork(next);
    if (hasGained
        && decision.desired() instanceof DesiredState.Started
        && !grant.owns(decision.entry().decided().grant())
        && context
            .node()
            .bean(record.spec())
            .flatMap(bean -> bean.policy().onDemand())
            .isPresent()) {
      decision.make(decision.desired(), decision.entry().report());
    }
  }

  /** A state must never be stored without its entry. An instance that stops before that has run no call, and so has nothing to save. */
  private CompletionStage<WriteOutcome> writeAfterEntry(
      Token token, Snapshot state, @Nullable Version unchangedSince) {
    if (activation.isStopping()) {
      return WriteOutcome.ACTIVATION_ENDED.completed();
    }
    return decision.whenReplicated().thenCompose(known -> {
      if (!known || activation.hasEnded(token)) {
        return WriteOutcome.ACTIVATION_ENDED.completed();
      }
      activation.onEntryReplicated();
      return write(token, state, unchangedSince);
    });
  }

  /** The next write of the entry records the state, so that it costs no write of its own. */
  private CompletionStage<WriteOutcome> notingState(CompletionStage<WriteOutcome> write) {
    if (record.hasState() || !context.storage().isArchived()) {
      return write;
    }
    UUID owner = activation.startId();
    return write.thenApply(outcome -> {
      if (outcome == WriteOutcome.REPLICATED && owner.equals(decision.startId())) {
        record.stateStored();
      }
      return outcome;
    });
  }

  /** The last snapshot follows the decision to passivate, and may change the time to wake the child. */
  private CompletionStage<WriteOutcome> withDueTime(CompletionStage<WriteOutcome> write) {
    if (!(decision.desired() instanceof DesiredState.Passivated passivated)
        || passivated.work().equals(activation.work())) {
      return write;
    }
    decision.passivate(activation.startId(), activation.work());
    return write.thenCombine(
        decision.whenReplicated(), (outcome, known) -> known ? outcome : WriteOutcome.LEASE_LOST);
  }

  private boolean ownsState() {
    return (decision.entry().shouldRun()
            || decision.isMoving()
            || decision.entry().isPassivated())
        && !activation.isOfAnotherStart();
  }

  private ChildEntry stateEntry(Snapshot state, @Nullable Version unchangedSince) {
    Version now = grant.nextWrite();
    Snapshot next = state.lineageRound() == 0 ? state.withLineage(now.grant().round()) : state;
    DesiredState saved = new DesiredState.SavedState(activation.startId(), next);
    return new ChildEntry(saved, unchangedSince == null ? now : unchangedSince, now, null);
  }
}
