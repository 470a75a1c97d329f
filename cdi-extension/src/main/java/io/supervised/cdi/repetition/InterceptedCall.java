package io.supervised.cdi.repetition;

import io.supervised.cdi.hazard.CallEffect;
import io.supervised.engine.child.commit.CallTransactions;
import io.supervised.engine.child.commit.Savepoint;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.feature.unit.UnitLog;
import io.supervised.engine.feature.unit.UnitRules;
import io.supervised.engine.feature.unit.UnitScope;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One call of a tracked method, which its interceptors may run several times. No change of a failed run commits.
 *
 * <p>A failed run of the method that begins a unit or the call of an entity is rolled back at once, because a fallback
 * may follow. The exception of any other method may be meant for its caller, so its run is rolled back only for a
 * repetition. If a run cannot be rolled back alone and an interceptor continues, the whole call fails. Outside units,
 * a run that has changed another child keeps its own changes too, because they may record that call. Locks and permits
 * do not count. Used by one thread
 * at a time.
 */
final class InterceptedCall {

  private final UnitRunner units;
  private final Method method;
  private final MethodTraits traits;

  /** The unit around all interceptors; null if they include the one that begins it. */
  private final @Nullable UnitScope enclosing = UnitScope.current();

  /** Null unless the method is the one with which a child was called. */
  private final @Nullable RunningCall entered;

  /** Null unless the method belongs to a child that an exception rolls back. */
  private final @Nullable CallTransactions atomicCall;

  private volatile @Nullable Run last;
  private volatile @Nullable OriginalArguments ofFailedUnit;
  private @Nullable UnitConflictException hiddenConflict;

  /** Null unless a timeout can leave an asynchronous unit running. */
  private final @Nullable AsynchronousRuns asynchronous;

  private @Nullable Returned returned;

  /**
   * A run that has returned, but that a fallback replaces if it has caught the interrupt of its timeout.
   *
   * @param token what Fault Tolerance has got as its result
   * @param sequel begins at its end; null if it has changed nothing
   */
  private record Returned(
      Run run,
      @Nullable Object token,
      @Nullable Object result,
      @Nullable Run sequel) {}

  /** Whether the method is one of the running child. */
  private final boolean ofRunningChild;

  InterceptedCall(InvocationContext invocation, UnitRunner units) {
    this.units = units;
    this.method = invocation.getMethod();
    this.traits = MethodTraits.of(invocation);
    RunningCall own = RunningCall.of(invocation.getTarget());
    this.ofRunningChild = own != null;
    this.asynchronous = traits.unit() && traits.isAsynchronous() && traits.hasTimeout()
        ? new AsynchronousRuns()
        : null;
    this.entered = own != null && own.isEnteredBy(method) ? own : null;
    CallTransactions call = entered != null || (own != null && traits.faultTolerant())
        ? CallTransactions.current()
        : null;
    this.atomicCall = call != null && call.hasSavepoints() ? call : null;
  }

  /** Whether the call has anything to roll back. */
  boolean isReversible() {
    return enclosing != null || atomicCall != null || traits.unit();
  }

  /** Runs the interceptors. */
  @Nullable
  Object intercept(InvocationContext invocation) throws Exception {
    Object result =
        entered == null ? invocation.proceed() : entered.enter(this, invocation::proceed);
    if (asynchronous != null) {
      asynchronous.answeredWith(result);
    }
    Run run = last;
    if (run != null && (enclosing != null || atomicCall != null) && failureOf(result) == null) {
      throwHiddenConflict();
      run.continueAfter(false);
    }
    return result;
  }

  /**
   * Runs Fault Tolerance. If there are no other interceptors, a conflict stays hidden, in case it has a lower priority.
   */
  @SuppressWarnings("ReferenceEquality")
  @Nullable
  Object aroundFaultTolerance(InvocationContext invocation) throws Exception {
    Object result = proceedNoticingFailure(invocation);
    if (traits.others() > 0) {
      throwHiddenConflict();
    }
    Returned ended = returned;
    returned = null;
    if (ended != null && result == ended.token()) {
      return ended.result();
    } else if (ended != null && ended.run() == last && ended.sequel() != null) {
      ended.run().replacedBy(ended.sequel());
    }
    return result;
  }

  /** Runs the interceptors within Fault Tolerance, which gets a unique result if only that can reveal a fallback. */
  @Nullable
  Object withinFaultTolerance(InvocationContext invocation) throws Exception {
    Object result = proceedNoticingFailure(invocation);
    Run run = last;
    if (run == null
        || run.failure != null
        || hiddenConflict != null
        || !traits.hasTimeout()
        || !traits.hasFallback()
        || traits.isAsynchronous()
        || UnitRules.isAsynchronous(method)) {
      return result;
    }
    returned = new Returned(
        run,
        traits.hasReaderOfResult() ? result : new Object(),
        result,
        run.hasChanged() ? new Run(run.unit, run.arguments) : null);
    return returned.token();
  }

  /** An interceptor can fail a run that has returned. */
  private @Nullable Object proceedNoticingFailure(InvocationContext invocation) throws Exception {
    Run earlier = last;
    try {
      return invocation.proceed();
    } catch (Exception | Error thrown) {
      Run run = last;
      if (run != null
          && run != earlier
          && run.failure == null
          && hiddenConflict == null
          && !traits.isAsynchronous()) {
        run.failed(thrown);
      }
      throw thrown;
    }
  }

  private void throwHiddenConflict() {
    if (hiddenConflict != null) {
      throw hiddenConflict;
    }
  }

  /** Runs the method once. */
  @Nullable
  Object run(InvocationContext invocation) throws Exception {
    UnitScope unit = UnitScope.current();
    if (unit == null && enclosing != null && entered != null) {
      throw enclosing.failed(UnitLog.LOG.cannotInclude("the asynchronous method " + name()));
    }
    Run previous = last;
    if (previous != null) {
      previous.prepareRepetition(unit, invocation);
    }
    hiddenConflict = null;
    try (OriginalArguments arguments =
        new OriginalArguments(invocation, units::code, units::hazards)) {
      Run run = new Run(unit, arguments);
      last = run;
      // An asynchronous interceptor has left the thread on which the unit would have begun.
      return unit == null && traits.unit() && !traits.ofEntity()
          ? run.perform(() -> beginUnit(invocation))
          : run.perform(() -> proceedInTime(invocation));
    }
  }

  /**
   * Runs a unit that lies within an interceptor. If that repeats a failed unit, the next one must remember the original
   * arguments for its own attempts, and not those that the failed one has left.
   */
  @Nullable
  Object beginWithinInterceptors(InvocationContext invocation) throws Exception {
    OriginalArguments earlier = ofFailedUnit;
    ofFailedUnit = null;
    if (earlier != null && earlier.areThoseOf(invocation)) {
      earlier.reset();
    }
    return units.begin(invocation, invocation::proceed, arguments -> {
      arguments.limitToChangesSoFar();
      ofFailedUnit = arguments;
    });
  }

  private @Nullable Object beginUnit(InvocationContext invocation) throws Exception {
    AsynchronousRuns.Unit unit = mayCommit -> units.begin(
        invocation,
        () -> {
          Object result = proceedInTime(invocation);
          if (failureOf(result) == null && !mayCommit.getAsBoolean()) {
            throw RepetitionLog.LOG.timedOut(name());
          }
          return result;
        },
        arguments -> {});
    return asynchronous == null ? unit.run(() -> true) : asynchronous.run(unit);
  }

  /** Fault Tolerance interrupts a slow run, and discards its result. */
  private @Nullable Object proceedInTime(InvocationContext invocation) throws Exception {
    Object result = invocation.proceed();
    if (hasTimedOut()) {
      throw RepetitionLog.LOG.timedOut(name());
    }
    return result;
  }

  private boolean hasTimedOut() {
    return traits.hasTimeout() && Thread.currentThread().isInterrupted();
  }

  private static @Nullable Throwable failureOf(@Nullable Object result) {
    return result instanceof CompletableFuture<?> stage
        ? stage.toCompletableFuture().handle((value, failure) -> failure).getNow(null)
        : null;
  }

  void checkUndone() {
    Run run = last;
    if (run != null) {
      run.checkUndone();
    }
  }

  /** The call has failed as a whole. Outside units, that does not withdraw its tasks. */
  void reinstateTasks() {
    Run run = last;
    if (run != null && run.undone && run.unit == null && run.savepoint != null) {
      run.savepoint.reinstateTasks();
    }
  }

  private String name() {
    return RepetitionLog.nameOf(method);
  }

  private final class Run {
    final @Nullable UnitScope unit;
    final @Nullable Savepoint savepoint;
    boolean undone;
    private final OriginalArguments arguments;
    private final UnitScope.@Nullable Mark calls;
    private final boolean inTransaction = atomicCall != null && atomicCall.isActive();
    private final boolean outermost = entered != null || (enclosing == null && traits.unit());
    private @Nullable Throwable failure;

    /** Whether it had changed an entity when it failed; a fallback may change others. */
    private boolean changed;

    private @Nullable RuntimeException refusal;

    /** To be logged if an interceptor continues. */
    private @Nullable String warning;

    /** Whether its changes remain only because of a child without state, which may just as well have changed nothing. */
    private boolean keptInDoubt;

    Run(@Nullable UnitScope unit, OriginalArguments arguments) {
      this.unit = unit;
      this.arguments = arguments;
      boolean unchanged =
          entered != null && entered.takeFirstRun() && !traits.hasSeveralInterceptors();
      this.savepoint = atomicCall == null ? null : atomicCall.savepoint(!unchanged);
      this.calls = unit == null
          ? null
          : unit.mark(
              savepoint == null && entered == null && (ofRunningChild || arguments.canChange()));
    }

    boolean hasChanged() {
      return (calls != null && calls.hasChanged()) || (savepoint != null && savepoint.hasChanged());
    }

    /** A fallback has run after it. The changes of the two cannot be separated. */
    void replacedBy(Run fallback) {
      failure = RepetitionLog.LOG.timedOut(name());
      if (fallback.hasChanged()) {
        refuse(RepetitionLog.LOG.interruptCaught(name()));
      } else {
        undo(false);
      }
      checkUndone();
    }

    @Nullable
    Object perform(Callable<@Nullable Object> body) throws Exception {
      try {
        Object result = call(body);
        Optional.ofNullable(failureOf(result)).ifPresent(this::failed);
        return result;
      } catch (Exception | Error thrown) {
        UnitConflictException conflict = unit == null || thrown instanceof Error || hasTimedOut()
            ? null
            : unit.conflictBehind(thrown);
        if (conflict == null) {
          failed(thrown);
          throw thrown;
        }
        // Fault Tolerance must not count, retry or replace a conflict, so it sees a result that
        // nobody uses.
        hiddenConflict = conflict;
        Class<?> type = method.getReturnType();
        return type == void.class ? null : Array.get(Array.newInstance(type, 1), 0);
      }
    }

    private @Nullable Object call(Callable<@Nullable Object> body) throws Exception {
      try {
        return body.call();
      } finally {
        arguments.limitToChangesSoFar();
      }
    }

    private void failed(Throwable thrown) {
      failure = thrown;
      if (outermost || savepoint != null) {
        // The caller of an ordinary bean may still want to see what the method has put into its
        // arguments.
        undo(entered != null || traits.hasFallback());
      } else {
        changed = calls != null && calls.hasChanged();
      }
    }

    private void undo(boolean withArguments) {
      if (unit == null && savepoint != null) {
        boolean changedChild = hasCalled(savepoint, CallEffect.CHANGE);
        boolean kept = changedChild || hasCalled(savepoint, CallEffect.UNKNOWN);
        if (savepoint.hasChanged()) {
          keptInDoubt = kept && !changedChild;
          warning = kept
              ? RepetitionLog.LOG.changesKept(name())
              : RepetitionLog.LOG.changesUndone(name());
        }
        if (kept) {
          return;
        }
      }
      undone = true;
      if (!((calls == null || calls.rollBack()) && (savepoint == null || savepoint.rollBack()))) {
        refuse(RepetitionLog.LOG.notUndone(name(), failure));
      } else if (withArguments) {
        refuseUnless(arguments::reset);
      } else {
        refuseUnless(arguments::rollBackCaller);
      }
    }

    private boolean hasCalled(Savepoint since, CallEffect effect) {
      return since.hasOutsideEffects(callee -> units.code().effectOf(callee) == effect);
    }

    void prepareRepetition(@Nullable UnitScope next, InvocationContext invocation) {
      boolean sameArguments = arguments.areThoseOf(invocation);
      if (next == unit) {
        throwHiddenConflict();
        if (failure == null && !sameArguments) {
          return; // the interceptor divides the work
        }
        continueAfter(true);
      }
      if (undone && sameArguments) {
        arguments.reset();
      }
    }

    /** An interceptor runs the method again, or has returned a result. */
    void continueAfter(boolean repeats) {
      if (!repeats && failure == null) {
        return;
      } else if (!undone
          && repeats
          && (savepoint != null || (calls != null && (outermost || calls.hasChanged())))) {
        undo(false);
      } else if (!undone && changed) {
        refuse(RepetitionLog.LOG.notUndone(name(), failure));
      }
      if (inTransaction) {
        refuseUnless(() -> units.hazards().report(method, RepetitionLog.LOG.rowsRemain(name())));
      }
      checkUndone();
    }

    private void refuseUnless(Runnable succeeds) {
      try {
        succeeds.run();
      } catch (RuntimeException refused) {
        refuse(refused);
      }
    }

    private void refuse(RuntimeException reason) {
      refusal = unit == null ? reason : unit.failed(reason);
    }

    void checkUndone() {
      if (refusal != null) {
        throw refusal;
      } else if (warning != null && keptInDoubt) {
        units.hazards().warnUnlessStrict(method, warning);
      } else if (warning != null) {
        units.hazards().warn(method, warning);
      }
    }
  }
}
