package io.supervised.engine.feature.unit;

import static java.util.Objects.requireNonNull;

import io.supervised.SerializationException;
import io.supervised.SupervisedException;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.child.activation.CallFilter;
import io.supervised.engine.child.activation.Invocation;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.commit.CallCommit;
import io.supervised.engine.child.commit.CommitContext;
import io.supervised.engine.child.commit.CommitParticipant;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.commit.TaskMark;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.mailbox.Reservation;
import io.supervised.engine.child.state.StateRevisions;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.feature.unique.UniqueValues;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@code @UnitOfWork} methods of one activation, and repeats them after conflicts. The ordinary commit of such
 * a call is the decision. Used in the entity's turn.
 */
final class Coordinator {

  private final LiveChild child;
  private final CommitContext context;
  private final StateKeeper keeper;
  private final NodeUnits node;
  private final Decisions decisions;
  private final UniqueValues values;

  /** The attempt that has the turn; for any thread. */
  private volatile @Nullable UnitScope open;

  /** When a reminder's unit began whose last attempt has lost a conflict, or 0. The next attempt inherits it. */
  private long lostByReminder;

  Coordinator(
      LiveChild child,
      StateKeeper keeper,
      NodeUnits node,
      Decisions decisions,
      UniqueValues values) {
    this.child = child;
    this.context = child.commitContext();
    this.keeper = keeper;
    this.node = node;
    this.decisions = decisions;
    this.values = values;
  }

  private String name() {
    return child.plan().name();
  }

  /** The phase of an attempt that has the turn; null for any other. For any thread. */
  UnitProtocol.@Nullable Phase phaseOf(UnitId id) {
    UnitScope scope = open;
    if (scope == null || !scope.id().equals(id)) {
      return null;
    }
    return scope.failIfOverdue() ? UnitProtocol.Phase.FAILED : UnitProtocol.Phase.OPEN;
  }

  /**
   * Sends the abort that the participants cannot ask for while this activation stops. Answering them would not suffice,
   * because a question waits at its sender behind the calls that the activation refuses. For any thread.
   */
  void abortOnceOverdue() {
    UnitScope scope = open;
    if (scope != null && !scope.abortIfOverdue(node)) {
      var _ = node.later(this::abortOnceOverdue);
    }
  }

  /**
   * Invokes a method until it has no conflict. The call keeps its place meanwhile, and lends its turn only to other
   * units and to the calls that it has deadlocked with.
   *
   * @throws UnitConflictException if the activation is ending, so that the call must be sent again
   */
  @Nullable
  Object repeat(Invocation call, CallFilter.Next next)
      throws IllegalAccessException, InvocationTargetException {
    Method method = call.method();
    RepetitionRule rule = ruleOf(method);
    Retries retries = new Retries(
        call.delivery()
            .timeLeft()
            .map(Duration::toNanos)
            .orElseGet(() -> node.deadlineNanos(child.bean().type(), method)),
        call.delivery().firstSent(),
        rule);
    return retries.<IllegalAccessException, InvocationTargetException>repeat(
        node.contention(),
        () -> {
          Invocation fresh = call.withArguments(keeper.copyOfArguments(call.arguments()));
          Object result = new Attempt(fresh, retries, rule, !rule.runsOnce()).run(next);
          return call.delivery().acceptsHeldReply()
              ? whenApplied(method, result, retries.last(name()))
              : result;
        },
        nanos -> lendTurn(nanos, retries));
  }

  /** Each attempt gets copies of the arguments, so only the annotation can prevent a repetition. */
  private RepetitionRule ruleOf(Method method) {
    RepetitionRule rule = new RepetitionRule(method, node, Optional::empty);
    if (!UnitRules.repeats(child.bean().type(), method)) {
      rule.runOnce(UnitLog.LOG.declaredOnce(UnitLog.nameOf(method)));
    }
    return rule;
  }

  /** Returns whether the call can make another attempt in this activation. */
  private boolean lendTurn(long pauseNanos, Retries retries) {
    UnitId lost = retries.last(name());
    return child.calls().lendTurn(pauseNanos, other -> other.precedes(lost), retries.nanosLeft())
        && child.isRunning()
        && !child.isTerminating();
  }

  /**
   * Holds the result until the participants have applied the unit, so that a query sees it. The repetition of a keyed
   * call has made no attempt, and waits for all units.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // the caller has said that it accepts one
  private @Nullable Object whenApplied(Method method, @Nullable Object result, UnitId last) {
    CompletableFuture<@Nullable Object> committed = result instanceof CallCommit.HeldReply held
        ? held.thenApply(this::detach)
        : CompletableFuture.completedFuture(detach(result));
    return committed
        .thenCompose(
            value -> (last.attempt() == 0 ? decisions.whenApplied() : decisions.whenApplied(last))
                .<@Nullable Object>thenApply(applied -> value))
        .whenCompleteAsync(
            (value, failed) -> {},
            context.turn().replyExecutor(false, method.getReturnType().isPrimitive()));
  }

  /** The next call could change a result that is part of the state. */
  private @Nullable Object detach(@Nullable Object result) {
    try {
      return keeper.copyOf(result);
    } catch (SerializationException reportedWithReply) {
      return result;
    }
  }

  /** Makes one attempt. The scheduler repeats it, because a borrower of the turn could cancel the reminder. */
  @Nullable
  Object attemptReminder(Invocation call, CallFilter.Next next)
      throws IllegalAccessException, InvocationTargetException {
    RepetitionRule rule = ruleOf(call.method());
    Retries retries =
        new Retries(node.deadlineNanos(child.bean().type(), call.method()), lostByReminder, rule);
    lostByReminder = 0;
    try {
      return new Attempt(call, retries, rule, false).run(next);
    } catch (UnitConflictException conflict) {
      lostByReminder = retries.last(name()).began();
      throw conflict;
    }
  }

  /** Sends aborts only if no write can have the decision. Otherwise the participants ask. */
  private void conclude(UnitScope scope, @Nullable Throwable failure, TaskMark tasks) {
    List<String> participants = scope.entities();
    if (participants.isEmpty()
        ? failure == null
        : keeper.ledger().read(keeper.checkpoint()).units().hasDecided(scope.id())) {
      node.countCommit();
    } else if (!scope.isSealed() || !keeper.isFrozen()) {
      // Invariant S11: participants abort only if no write can have the decision.
      tasks.restore();
      node.countAbort(failure);
      node.abort(scope.id(), participants);
      if (scope.isSealed()) {
        var _ = keeper
            .replication()
            .fence(); // tells the segment, which has seen the decision in a transaction
      }
    }
  }

  /** One run of the method. It never begins if the receipt of an earlier call answers this one. */
  private final class Attempt implements CommitParticipant {
    private final Invocation call;
    private final Method method;
    private final Retries retries;
    private final RepetitionRule rule;
    private final boolean lendsTurn;
    private Map<String, String> committed = Map.of();
    private @Nullable TaskMark tasks;
    private @Nullable UnitScope begun;

    /** Ends the announcement of its change to readers; null if it has made none. */
    private @Nullable Runnable withdrawal;

    Attempt(Invocation call, Retries retries, RepetitionRule rule, boolean lendsTurn) {
      this.call = call;
      this.method = call.method();
      this.retries = retries;
      this.rule = rule;
      this.lendsTurn = lendsTurn;
    }

    @Nullable
    Object run(CallFilter.Next next) throws IllegalAccessException, InvocationTargetException {
      Throwable failure = null;
      Object result = null;
      try {
        result = next.invoke(call.with(this, call.mode().inUnit(true)));
        return result;
      } catch (IllegalAccessException
          | InvocationTargetException
          | RuntimeException
          | Error failed) {
        failure = failed;
        if (begun != null) {
          rule.checkAfter(
              failed instanceof InvocationTargetException thrown
                  ? thrown.getTargetException()
                  : failed);
        }
        throw failed;
      } finally {
        if (begun != null) {
          child.mailbox().cancelReservation();
          conclude(begun, failure, requireNonNull(tasks));
          values.end(begun.claims());
          open = null;
        }
        withdrawAfter(result);
      }
    }

    private void withdrawAfter(@Nullable Object result) {
      Runnable withdraw = withdrawal;
      if (withdraw != null && result instanceof CallCommit.HeldReply held) {
        var _ = held.whenComplete((value, failed) -> withdraw.run());
      } else if (withdraw != null) {
        withdraw.run();
      }
    }

    @Override
    public void begin() {
      node.checkAvailable();
      tasks = context.markTasks();
      begun = retries.next(name(), node);
      UnitId id = begun.id();
      if (call.delivery().identity() instanceof CallIdentity.Keyed key) {
        begun.footprint().keyed(name(), key, false);
      }
      open = begun;
      if (!child.isRunning()) {
        abortOnceOverdue();
      }
      child.mailbox().reserve(new Reservation(id, false, lendsTurn));
      committed = values.committed();
    }

    private UnitScope scope() {
      return requireNonNull(begun);
    }

    @Override
    public @Nullable Object invoke(CallCommit.Body invocation)
        throws IllegalAccessException, InvocationTargetException {
      try {
        Object result = scope().run(child, method, invocation);
        decide();
        return result;
      } catch (InvocationTargetException thrown) {
        // The node itself has stopped the transaction, because it could not write the state row.
        Throwable cause = thrown.getTargetException();
        throw scope().isSealed() && cause.getClass() == SupervisedException.class
            ? new InvocationTargetException(
                UnitLog.LOG.notCommitted(String.valueOf(cause.getMessage())))
            : thrown;
      }
    }

    @Override
    public void beginTransaction(boolean midCall) {
      if (midCall || !child.bean().hasTransactionalState()) {
        throw scope().failed(UnitLog.LOG.foreignTransaction(name()));
      }
    }

    @Override
    public void prepareTransaction(@Nullable Method ended) {
      if (ended == null || MethodTable.key(ended) != MethodTable.key(method)) {
        throw scope().failed(UnitLog.LOG.foreignTransaction(name()));
      }
      decide();
    }

    /** The unit needs no further lock, so any other one may wait for it. */
    private void decide() {
      if (!scope().isSealed()) {
        retries.forceRepetition(scope(), node);
        if (!scope().footprint().observations().isEmpty()) {
          // Two units that each read the other's coordinator must not both pass their checks.
          withdrawal = child
              .plan()
              .state()
              .revisions()
              .announce(new StateRevisions.Change(scope().id()::label, child.isTerminating()));
        }
        scope().changed(values.since(committed));
        scope().seal(node);
        values.confirm();
        child.mailbox().cancelReservation();
        keeper.ledger().change(decisions.deciding(scope().id(), scope().entities()));
      }
    }
  }
}
