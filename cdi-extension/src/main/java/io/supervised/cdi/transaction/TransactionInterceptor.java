package io.supervised.cdi.transaction;

import io.supervised.engine.base.thread.QueuedStages;
import io.supervised.engine.child.commit.CallTransactions;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import org.jspecify.annotations.Nullable;

/** Runs just inside the container's {@code @Transactional} interceptor, whose priority the specification fixes. */
@TransactionTracked
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 201)
public class TransactionInterceptor {
  private final TransactionRegistry registry;

  @Inject
  public TransactionInterceptor(BeanManager container) {
    this.registry = new TransactionRegistry(container);
  }

  @AroundInvoke
  public @Nullable Object track(InvocationContext invocation) throws Exception {
    CallTransactions call = CallTransactions.current();
    if (call == null
        || call.isActive()
        || registry.isOutsideTransaction()
        || (call.isOfStatelessBean() && registry.isDoomed())) {
      return invocation.proceed();
    }
    call.begin(registry.track(), false);
    Object result;
    try {
      result = QueuedStages.excludedFrom(invocation::proceed);
      if (call.isDeliveredTo(invocation.getMethod()) && registry.isDoomed()) {
        throw CommitGuard.markedForRollback(invocation.getMethod());
      }
    } catch (Exception | Error thrown) {
      if (call.isAtomic()) {
        registry.setRollbackOnly();
      } else {
        call.methodEnded(invocation.getMethod(), null, thrown);
        prepareAfter(thrown, call);
      }
      throw thrown;
    }
    call.methodEnded(invocation.getMethod(), result, null);
    registry.prepare(call);
    return result;
  }

  /** The container commits after a checked exception, unless the method says otherwise. */
  private void prepareAfter(Throwable thrown, CallTransactions call) {
    try {
      registry.prepare(call);
    } catch (RuntimeException refused) {
      thrown.addSuppressed(refused);
    }
  }
}
