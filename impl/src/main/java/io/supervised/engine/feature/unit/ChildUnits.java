package io.supervised.engine.feature.unit;

import io.supervised.engine.base.thread.TaskClock;
import io.supervised.engine.child.activation.ActivationPart;
import io.supervised.engine.child.activation.CallFilter;
import io.supervised.engine.child.activation.Invocation;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.commit.CommitContext;
import io.supervised.engine.child.commit.CommitParticipant;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.child.unit.OpenUnit;
import io.supervised.engine.child.unit.UnitRequest;
import io.supervised.engine.child.unit.Verdict;
import io.supervised.engine.feature.unique.ClaimingCall;
import io.supervised.engine.feature.unique.UniqueValues;
import io.supervised.engine.feature.unit.UnitProtocol.Phase;
import io.supervised.spi.Inbox;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Connects the calls and requests of one activation to its roles in units of work. An activation has one only once it
 * has met a unit. Thread-safe.
 */
public final class ChildUnits implements ActivationPart {

  private final LiveChild child;
  private final CommitContext context;
  private final StateKeeper keeper;
  private final NodeUnits node;
  private final Decisions decisions;
  private final UniqueValues values;
  private final Coordinator coordinator;
  private final Participant participant;

  /** Null unless the entity is an {@link Inbox}. */
  private final @Nullable InboxReplies inbox;

  /** The keeper must be loaded. If its record has an intent, the mailbox is reserved. */
  ChildUnits(LiveChild child, StateKeeper keeper, NodeUnits node) {
    this.child = child;
    this.context = child.commitContext();
    this.keeper = keeper;
    this.node = node;
    this.decisions = new Decisions(child, keeper, node);
    this.values = new UniqueValues(child, keeper, decisions::whenApplied);
    this.coordinator = new Coordinator(child, keeper, node, decisions, values);
    this.inbox = child.bean().type().isAnnotationPresent(Inbox.class)
        ? new InboxReplies(node, keeper)
        : null;
    this.participant = new Participant(child, keeper, node, values, inbox);
  }

  /** Runs a call that joins a unit or begins one. */
  @Nullable
  Object invoke(Invocation call, CallFilter.Next next)
      throws IllegalAccessException, InvocationTargetException {
    if (call.receipt() != null) {
      return coordinator.attemptReminder(call, next);
    }

    try {
      return call.delivery().joins() == null
          ? coordinator.repeat(call, next)
          : participant.join(call, next);
    } finally {
      resume();
    }
  }

  /** The role of a call outside units that may change a unique value; {@code method} is null for a task. */
  CommitParticipant claiming(@Nullable Method method, boolean readOnly) {
    return new ClaimingCall(values, node.claims(), readOnly, () -> {
      Retries limit = new Retries(
          method == null
              ? node.claims().deadline().toNanos()
              : node.deadlineNanos(child.bean().type(), method),
          0,
          null);
      UnitScope attempt = limit.next(child.plan().name(), node);
      return new ClaimingCall.Attempt(
          attempt.id(), TaskClock.current().nanoTime() + limit.nanosLeft());
    });
  }

  @Override
  public void activated() {
    resume();
  }

  @Override
  public void stopping() {
    coordinator.abortOnceOverdue();
    if (inbox != null) {
      inbox.stopping();
    }
  }

  /** Has the node look after the lock and the decisions, if there are any. */
  private void resume() {
    if (isBusy()) {
      node.watch(this);
    }
  }

  /** Whether a unit has not ended here, so that the entity must stay active. */
  @Override
  public boolean isBusy() {
    return participant.isLocked() || !decisions.isEmpty();
  }

  @Override
  public void written(Ledger ledger, WriteOutcome outcome) {
    decisions.written(ledger, outcome);
    if (inbox != null && outcome.isSafe()) {
      inbox.written(ledger);
    }
    resume();
  }

  /** Returns whether it is to be called again. */
  boolean sweep(boolean mayLinger) {
    if (!child.isRunning()) {
      return false;
    }
    participant.sweep();
    decisions.sweep(mayLinger);
    return isBusy();
  }

  /** Ends the delivery of a decision that an operator has applied to all its participants. */
  public void forgetDecision(UnitId id) {
    decisions.forget(id);
  }

  /** Fails for a restored decision, which is delivered only after a write between two calls. */
  @Override
  public CompletableFuture<Void> whenApplied() {
    return keeper.ledger().get().units().decisions().stream()
            .allMatch(each -> decisions.isAcknowledged(each.id()))
        ? decisions.whenApplied()
        : CompletableFuture.failedFuture(new TimeoutException());
  }

  Stream<OpenUnit> open() {
    return child.isRunning()
        ? Stream.concat(participant.open().stream(), decisions.open())
        : Stream.empty();
  }

  /**
   * Handles the text of a {@link UnitRequest}. Does not block.
   *
   * @return completes with the name of a {@link Verdict} or the answer of an inbox; null if the next activation must answer
   */
  @Nullable
  CompletionStage<String> receive(String text) {
    UnitRequest request = UnitRequest.parse(text);
    if (inbox == null || request.kind() == UnitRequest.Kind.ASK) {
      return handle(request).thenApplyAsync(Verdict::name, node::execute);
    } else if (request.kind() == UnitRequest.Kind.COMMIT
        && inbox.isStopping()
        && !participant.holds(request.id())) {
      return null;
    }
    return handle(request)
        .thenCompose(verdict -> inbox.answer(request.id(), verdict))
        .thenApplyAsync(Function.identity(), node::execute);
  }

  /** As {@link #receive}, but it does not wait for the reminders of an inbox. */
  CompletionStage<Verdict> handle(UnitRequest request) {
    UnitId id = request.id();
    return switch (request.kind()) {
      case COMMIT -> participant.settle(id, true, () -> afterFence(() -> appliedEarlier(id)));
      case ABORT -> participant.settle(id, false, Verdict.ABORTED::now);
      case ASK -> answer(id);
      case DECIDE ->
        UnitTask.submit(child, request.ifRefused(), () -> decide(id, request.participants()));
    };
  }

  /** The caller of the unit may still wait for the reminders that a previous activation has left. */
  private Verdict appliedEarlier(UnitId id) {
    if (inbox != null) {
      inbox.committedEarlier(id, child.now());
    }
    return Verdict.COMMITTED;
  }

  private CompletionStage<Verdict> answer(UnitId id) {
    Phase phase = phaseOf(id);
    return phase == Phase.UNKNOWN
        ? afterFence(() -> UnitProtocol.answer(phaseOf(id), true))
        : UnitProtocol.answer(phase, false).now();
  }

  /** In this order, because an attempt enters its decision before it ends. */
  private Phase phaseOf(UnitId id) {
    Phase running =
        participant.holds(id) || values.isClaiming(id) ? Phase.OPEN : coordinator.phaseOf(id);
    if (decisions.isAcknowledged(id)) {
      return Phase.COMMITTED;
    }
    return running == null ? Phase.UNKNOWN : running;
  }

  /**
   * Gives a verdict that rests on what the record lacks, once no other record can take its place. An uncreated
   * successor must not overwrite the outbox of its predecessor, and a final checkpoint may lack what a transaction has
   * committed.
   */
  private CompletionStage<Verdict> afterFence(Supplier<Verdict> verdict) {
    Supplier<CompletionStage<Verdict>> fence = () -> keeper.isFrozen()
        ? Verdict.UNDECIDED.now()
        : (participant.isUncreatedSuccessor()
                ? child.plan().state().fencePredecessor()
                : keeper.replication().fenceEvenIfAbsent())
            .thenApply(outcome -> outcome.isSafe() ? verdict.get() : Verdict.UNDECIDED);
    // Outside the turn, the write could overtake the row of an open transaction.
    return child.bean().hasTransactionalState()
        ? UnitTask.submit(child, Verdict.UNDECIDED, fence)
        : fence.get();
  }

  /** Commits the unit of an ordinary bean, in the entity's turn. */
  private CompletionStage<Verdict> decide(UnitId id, List<String> participants) {
    if (!participant.holds(id) || keeper.isFrozen()) {
      return Verdict.ABORTED.now();
    }
    keeper.amendUnwritten(decisions.deciding(id, participants));
    // The turn lasts until the write has ended, or the next call could pass on a state that a crash
    // undoes.
    return participant
        .end(true)
        .whenCompleteAsync((replicated, failed) -> {}, context.turn().replyExecutor(true, true))
        .thenCompose(replicated -> replicated
            ? decisions.whenApplied(id).thenApply(applied -> Verdict.COMMITTED)
            : Verdict.UNDECIDED.now())
        .whenCompleteAsync((verdict, failed) -> {}, context.turn().replyExecutor(false, true));
  }
}
