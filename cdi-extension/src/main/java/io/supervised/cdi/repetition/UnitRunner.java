package io.supervised.cdi.repetition;

import io.supervised.OutcomeUnknownException;
import io.supervised.cdi.hazard.ParallelArguments;
import io.supervised.cdi.transaction.CommitGuard;
import io.supervised.cdi.transaction.KeyedUnit;
import io.supervised.cdi.transaction.KeyedUnits;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.feature.unit.ArgumentImages;
import io.supervised.engine.feature.unit.UnitLog;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Runs the units of work of ordinary beans for an interceptor. Thread-safe. */
final class UnitRunner implements Serializable {

  private static final long serialVersionUID = 1L;

  @SuppressWarnings("serial") // the container's own beans can be passivated
  private final BeanManager container;

  private transient volatile @Nullable ClusterSupervisor supervisor;
  private transient volatile @Nullable KeyedUnits keyedUnits;
  private transient volatile @Nullable ParallelArguments streams;

  /** Rolls a unit back whose method has returned a failed future. */
  @SuppressWarnings("serial") // never leaves this class
  private static final class FailedResultException extends Exception {
    final Object result;

    FailedResultException(Object result) {
      this.result = result;
    }
  }

  UnitRunner(BeanManager container) {
    this.container = container;
  }

  /** Runs the body as a new unit, whose arguments have these images. */
  @Nullable
  Object begin(
      InvocationContext invocation, ArgumentImages arguments, Callable<@Nullable Object> body)
      throws Exception {
    Class<?> bean = invocation.getTarget().getClass();
    Method method = invocation.getMethod();
    @Nullable Object[] original = invocation.getParameters().clone();

    CallerState caller = CallerState.before(method, arguments.areMutable(), false);
    AtomicBoolean attempted = new AtomicBoolean();
    Runnable guard = CommitGuard.ofUnit();
    try {
      return supervisor()
          .runUnit(bean, method, MethodTraits.of(invocation).repeat(), arguments, () -> {
            if (attempted.getAndSet(true)) {
              // An inner interceptor may have set other arguments.
              invocation.setParameters(original.clone());
            }
            Object result = runOnce(invocation, body);
            if (result != null && MethodTraits.of(invocation).isAsynchronous()) {
              checkCompleted(method, result);
            }
            guard.run();
            return result;
          });
    } catch (FailedResultException failed) {
      caller.rollBack();
      return failed.result;
    } catch (Exception | Error failed) {
      if (!(failed instanceof OutcomeUnknownException)) {
        caller.rollBack();
      }

      throw failed;
    }
  }

  private void checkCompleted(Method method, Object result) throws FailedResultException {
    if ((result instanceof CompletionStage<?> stage ? stage.toCompletableFuture() : result)
        instanceof Future<?> future) {
      if (future instanceof CompletableFuture<?> stage && stage.isCompletedExceptionally()) {
        throw new FailedResultException(result);
      } else if (!future.isDone()) {
        Hazards.refuse(method, RepetitionLog.LOG.incompleteResult(UnitLog.nameOf(method)), null);
      }
    }
  }

  /** Runs the body in the current unit, unless its idempotency key has committed. */
  @Nullable
  Object runOnce(InvocationContext invocation, Callable<@Nullable Object> body) throws Exception {
    streams().check(invocation.getMethod(), invocation.getParameters());
    Optional<KeyedUnit> keyed =
        keyedUnits().find(supervisor(), invocation.getTarget().getClass(), invocation.getMethod());
    return keyed.isEmpty() ? body.call() : keyed.get().run(invocation.getParameters(), body);
  }

  ArgumentImages imagesOf(InvocationContext invocation, int maxObjects) {
    return supervisor().imagesOf(invocation.getMethod(), invocation.getParameters(), maxObjects);
  }

  boolean isInTransaction() {
    return supervisor().isInTransaction();
  }

  private ParallelArguments streams() {
    ParallelArguments found = streams;
    if (found == null) {
      found = new ParallelArguments(container);
      streams = found;
    }
    return found;
  }

  private KeyedUnits keyedUnits() {
    KeyedUnits found = keyedUnits;
    if (found == null) {
      found = container.createInstance().select(KeyedUnits.class).get();
      keyedUnits = found;
    }
    return found;
  }

  private ClusterSupervisor supervisor() {
    ClusterSupervisor found = supervisor;
    if (found == null) {
      found = container.createInstance().select(ClusterSupervisor.class).get();
      supervisor = found;
    }
    return found;
  }
}
