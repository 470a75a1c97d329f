package io.supervised.engine.feature.unit;

import io.supervised.engine.base.thread.QueuedStages;
import io.supervised.engine.base.thread.TaskClock;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.commit.OutsideEffects;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.child.unit.UnitRequest;
import io.supervised.engine.child.unit.UnitRequest.Kind;
import io.supervised.engine.child.unit.Verdict;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@code @UnitOfWork} method of an ordinary bean, and repeats it after conflicts if it can. The first entity that it calls
 * makes the decision.
 */
public record BeanUnit(NodeUnits node, Class<?> bean, Method method) {

  /** A coordinator that is silent for longer is probably failing over, or stopping and waiting for the unit's locks. */
  private static final long ANSWER_MILLIS = 1_000;

  /**
   * Returns or throws what the body does.
   *
   * @param repeat as the method's annotation says
   *
   */
  public @Nullable Object run(
      boolean repeat, ArgumentImages arguments, Callable<@Nullable Object> body) throws Exception {
    node.checkAvailable();
    RepetitionRule rule = new RepetitionRule(
        method, node, () -> arguments.changed().map(UnitLog.LOG::changedArgument));
    if (!repeat) {
      rule.runOnce(UnitLog.LOG.declaredOnce(UnitLog.nameOf(method)));
    } else if (node.transaction().isPresent()) {
      rule.runOnce(UnitLog.LOG.inTransaction());
    } else {
      arguments.notValue().ifPresent(rule::runOnce);
    }
    Retries retries = new Retries(node.deadlineNanos(bean, method), 0, rule);
    try {
      return retries.repeat(node.contention(), () -> attempt(retries, rule, body), nanos -> {
        TaskClock.current().park(nanos);
        return !Thread.currentThread().isInterrupted();
      });
    } catch (UnitConflictException interrupted) {
      throw retries.timedOut(interrupted);
    }
  }

  private @Nullable Object attempt(
      Retries retries, RepetitionRule rule, Callable<@Nullable Object> body) throws Exception {
    UnitScope scope = retries.next(UnitScope.NO_COORDINATOR, node);
    Object result;
    Verdict verdict;
    try {
      result = prepare(scope, retries, body);
      verdict = decide(scope.id(), scope.entities());
      if (verdict == Verdict.ABORTED) {
        throw endedByCoordinator(scope);
      }
    } catch (Exception | Error failed) {
      node.countAbort(failed);
      node.abort(scope.id(), scope.entities());
      scope.releaseClaims();
      rule.checkAfter(failed);
      throw failed;
    }
    if (!scope.footprint().subjects(Footprint.Kind.CHANGED).isEmpty()) {
      OutsideEffects.recordOperation();
    }
    if (scope.footprint().hasChangesWithoutKey()) {
      OutsideEffects.recordUnkeyedOperation();
    }
    if (verdict == Verdict.UNDECIDED) {
      throw UnitLog.LOG.undecided(scope.id().coordinator());
    }
    scope.releaseClaims();
    node.countCommit();
    return result;
  }

  /** An attempt that has lost its locks may have seen only a part of another unit, so its exception is no outcome. */
  private @Nullable Object prepare(
      UnitScope scope, Retries retries, Callable<@Nullable Object> body) throws Exception {
    try {
      Object result = invoke(scope, body);
      retries.forceRepetition(scope, node);
      scope.seal(node);
      return result;
    } catch (Exception thrown) {
      throw mayHaveLostLocks(scope) ? endedByCoordinator(scope) : thrown;
    }
  }

  /** A failed call and the deadline release the coordinator themselves, so its answer would then prove nothing. Blocks. */
  private boolean mayHaveLostLocks(UnitScope scope) {
    if (!scope.isOpen() || scope.isOverdue() || scope.entities().size() < 2) {
      return false;
    }
    Future<Verdict> answer = node.send(
            scope.id().coordinator(), new UnitRequest(Kind.ASK, scope.id()))
        .toCompletableFuture();
    try {
      return Waits.get(answer, ANSWER_MILLIS, TimeUnit.MILLISECONDS) == Verdict.ABORTED;
    } catch (ExecutionException | TimeoutException unanswered) {
      return true;
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static UnitConflictException endedByCoordinator(UnitScope scope) {
    return UnitConflictException.interrupted(
        "its coordinator '" + scope.id().coordinator() + "' has ended it");
  }

  private @Nullable Object invoke(UnitScope scope, Callable<@Nullable Object> body)
      throws Exception {
    try {
      return scope.run(method, () -> {
        try {
          Object result = QueuedStages.<@Nullable Object>excludedFrom(body);
          scope.events().forEach(event -> event.storeIn(scope, node.records()));
          return result;
        } catch (Exception thrown) {
          throw new InvocationTargetException(thrown);
        }
      });
    } catch (InvocationTargetException thrown) {
      throw (Exception) thrown.getTargetException();
    }
  }

  /** The request has a deadline, which bounds the wait. */
  private Verdict decide(UnitId id, List<String> entities) {
    return entities.isEmpty()
        ? Verdict.COMMITTED
        : Waits.join(node.send(
            id.coordinator(),
            new UnitRequest(Kind.DECIDE, id, entities.subList(1, entities.size()))));
  }
}
