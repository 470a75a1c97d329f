package io.supervised.cdi.repetition;

import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.child.commit.CallTransactions;
import io.supervised.engine.child.commit.Savepoint;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.feature.unit.ArgumentImages;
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
 * that includes a run which has changed both its own state and another child, because the one may record the other. Locks
 * and permits do not count. Used by one thread at a time.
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
  private volatile @Nullable RunArguments ofFailedUnit;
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
    Run replaced = last;
    if (replaced != null
        && replaced.undone
        && hiddenConflict == null
        && traits.hasFallback()
        && !traits.isAsynchronous()) {
      replaced.require(replaced.unit, replaced.arguments::checkUnchanged);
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
    if (unit != null
        && entered != null
        && atomicCall != null
        && traits.others() == 0
        && !traits.byReference()) {
      return runOnCopies(unit, atomicCall, invocation);
    }
    // A method with Fault Tolerance expects retries, so its arguments can have any size.
    int limit = traits.faultTolerant() ? Integer.MAX_VALUE : ArgumentImages.MAX_OBJECTS;
    Run run = new Run(
        unit,
        new RunArguments(
            invocation, units.imagesOf(invocation, limit), unit != null || traits.unit()));
    last = run;
    // An asynchronous interceptor has left the thread on which the unit would have begun.
    return unit == null && traits.unit() && !traits.ofEntity()
        ? run.perform(() -> beginUnit(invocation))
        : run.perform(() -> proceedInTime(invocation));
  }

  /**
   * Gives each run its own arguments, whose changes neither the entity's caller nor Fault Tolerance would see. That needs
   * a unit: outside one, a change may record a call that is not undone.
   */
  private @Nullable Object runOnCopies(
      UnitScope unit, CallTransactions call, InvocationContext invocation) throws Exception {
    Object[] received = invocation.getParameters().clone();
    Run run = new Run(unit, new RunArguments(invocation, ArgumentImages.none(method), true));
    last = run;
    invocation.setParameters(call.copyOf(received));
    try {
      return run.perform(() -> proceedInTime(invocation));
    } finally {
      invocation.setParameters(received);
    }
  }

  /** Runs a unit that lies within an interceptor. If that repeats a failed unit, the arguments must be unchanged. */
  @Nullable
  Object beginWithinInterceptors(InvocationContext invocation) throws Exception {
    RunArguments earlier = ofFailedUnit;
    if (earlier != null && earlier.areThoseOf(invocation)) {
      earlier.checkRepeatable();
    }
    ofFailedUnit = null;
    RunArguments arguments =
        new RunArguments(invocation, units.imagesOf(invocation, ArgumentImages.MAX_OBJECTS), true);
    try {
      return units.begin(invocation, arguments.images(), invocation::proceed);
    } catch (Exception | Error thrown) {
      arguments.runFailed(thrown);
      ofFailedUnit = arguments;
      throw thrown;
    }
  }

  private @Nullable Object beginUnit(InvocationContext invocation) throws Exception {
    AsynchronousRuns.Unit unit = mayCommit ->
        units.begin(invocation, units.imagesOf(invocation, ArgumentImages.MAX_OBJECTS), () -> {
          Object result = proceedInTime(invocation);
          if (failureOf(result) == null && !mayCommit.getAsBoolean()) {
            throw RepetitionLog.LOG.timedOut(name());
          }
          return result;
        });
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
    return UnitLog.nameOf(method);
  }

  private final class Run {
    final @Nullable UnitScope unit;
    final @Nullable Savepoint savepoint;
    boolean undone;
    private final RunArguments arguments;
    private final CallerState caller;
    private final UnitScope.@Nullable Mark calls;
    private final boolean inTransaction = atomicCall != null && atomicCall.isActive();
    private final boolean outermost = entered != null || (enclosing == null && traits.unit());
    private @Nullable Throwable failure;

    /** Whether it had changed an entity when it failed; a fallback may change others. */
    private boolean changed;

    private @Nullable RuntimeException refusal;

    Run(@Nullable UnitScope unit, RunArguments arguments) {
      this.unit = unit;
      this.arguments = arguments;
      boolean unchanged =
          entered != null && entered.takeFirstRun() && !traits.hasSeveralInterceptors();
      this.savepoint = atomicCall == null ? null : atomicCall.savepoint(!unchanged);
      this.calls = unit == null
          ? null
          : unit.mark(
              savepoint == null && entered == null && (ofRunningChild || arguments.areMutable()));
      // The comparison shows whether a value is a changed part of the caller's state.
      this.caller =
          CallerState.before(method, outermost && entered == null && !arguments.areValues(), true);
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
        undo();
      }
      checkUndone();
    }

    @Nullable
    Object perform(Callable<@Nullable Object> body) throws Exception {
      try {
        Object result = body.call();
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

    private void failed(Throwable thrown) {
      failure = thrown;
      arguments.runFailed(thrown);
      if (outermost || savepoint != null) {
        undo();
      } else {
        changed = calls != null && calls.hasChanged();
      }
    }

    private void undo() {

      if (unit == null && savepoint != null && savepoint.hasOutsideEffects()) {
        // Its own changes may record the call, so they can be neither repeated nor undone.
        if (savepoint.hasChanged()) {
          refuseUnless(
              () -> Hazards.refuse(method, RepetitionLog.LOG.changesKept(name()), failure));
        }
        return;
      }
      undone = true;
      if ((calls == null || calls.rollBack()) && (savepoint == null || savepoint.rollBack())) {
        caller.rollBack();
      } else {
        refuse(RepetitionLog.LOG.notUndone(name(), failure));
      }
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
        require(next, arguments::checkRepeatable);
      }
      if (outermost && entered == null && failure != null && units.isInTransaction()) {
        require(next, this::refuseRows);
      }
    }

    private void refuseRows() {
      Hazards.refuse(method, RepetitionLog.LOG.rowsRemain(name()), failure);
    }

    /** Throws what the check throws, and fails the running unit or the call with it, whatever an interceptor does next. */
    void require(@Nullable UnitScope running, Runnable check) {
      try {
        check.run();
      } catch (RuntimeException refused) {
        refusal = running == null ? refused : running.failed(refused);
        throw refusal;
      }
    }

    /** An interceptor runs the method again, or has returned a result. */
    void continueAfter(boolean repeats) {
      if (!repeats && failure == null) {
        return;
      } else if (!undone
          && repeats
          && (savepoint != null || (calls != null && (outermost || calls.hasChanged())))) {
        undo();
      } else if (!undone && changed) {
        refuse(RepetitionLog.LOG.notUndone(name(), failure));
      }
      if (inTransaction) {
        refuseUnless(this::refuseRows);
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
      }
    }
  }
}
