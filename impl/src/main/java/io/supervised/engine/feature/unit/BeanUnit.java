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
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@code @UnitOfWork} method of an ordinary bean, and repeats it after conflicts. The first entity that it calls
 * makes the decision.
 */
public record BeanUnit(NodeUnits node, Class<?> bean, Method method) {

  /** Returns or throws what the body does. */
  public @Nullable Object run(Callable<@Nullable Object> body) throws Exception {
    node.checkAvailable();
    Retries retries = new Retries(node.deadlineNanos(bean, method));
    try {
      return retries.repeat(
          node.contention(),
          () -> attempt(retries.next(UnitScope.NO_COORDINATOR, node), body),
          nanos -> {
            TaskClock.current().park(nanos);
            return !Thread.currentThread().isInterrupted();
          });
    } catch (UnitConflictException interrupted) {
      throw retries.timedOut(interrupted);
    }
  }

  private @Nullable Object attempt(UnitScope scope, Callable<@Nullable Object> body)
      throws Exception {
    Object result;
    Verdict verdict;
    try {
      result = invoke(scope, body);
      scope.seal(node);
      verdict = decide(scope.id(), scope.entities());
      if (verdict == Verdict.ABORTED) {
        throw UnitConflictException.interrupted(
            "its coordinator '" + scope.id().coordinator() + "' has ended it");
      }
    } catch (Exception | Error failed) {
      node.countAbort(failed);
      node.abort(scope.id(), scope.entities());
      scope.releaseClaims();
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
