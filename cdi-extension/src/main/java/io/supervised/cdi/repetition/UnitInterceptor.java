package io.supervised.cdi.repetition;

import io.supervised.UnitOfWork;
import io.supervised.engine.feature.unit.ArgumentImages;
import io.supervised.engine.feature.unit.UnitLog;
import io.supervised.engine.feature.unit.UnitScope;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Begins the units of work of ordinary beans; the engine begins those of entities. It runs outside the application's interceptors, which each attempt repeats. */
@UnitOfWork
@Interceptor
@Priority(Interceptor.Priority.LIBRARY_BEFORE)
public class UnitInterceptor implements Serializable {

  private static final long serialVersionUID = 1L;

  private final UnitRunner units;

  @Inject
  public UnitInterceptor(BeanManager container) {
    this.units = new UnitRunner(container);
  }

  @AroundInvoke
  public @Nullable Object run(InvocationContext invocation) throws Exception {
    Method method = invocation.getMethod();
    MethodTraits traits = MethodTraits.of(invocation);
    UnitScope unit = traits.ofEntity() ? UnitScope.currentAt(method) : UnitScope.current();
    if (traits.ofEntity()) {
      return runInEntity(unit, method, traits.repeat(), invocation);
    } else if (unit != null) {
      return unit.nest(
          false, method, traits.repeat(), () -> units.runOnce(invocation, invocation::proceed));
    }
    InterceptedCall tracked = RunInterceptors.callOf(invocation);
    if (tracked == null) {
      return units.begin(
          invocation, units.imagesOf(invocation, ArgumentImages.MAX_OBJECTS), invocation::proceed);
    }
    return traits.isAsynchronous()
        ? invocation.proceed()
        : tracked.beginWithinInterceptors(invocation);
  }

  private static @Nullable Object runInEntity(
      @Nullable UnitScope unit, Method method, boolean repeat, InvocationContext invocation)
      throws Exception {
    if (unit != null) {
      return unit.nest(true, method, repeat, invocation::proceed);
    } else if (method.isAnnotationPresent(UnitOfWork.class)) {
      throw UnitLog.LOG.selfInvocation(method.getName());
    }
    return invocation.proceed(); // a snapshot or a callback of an annotated type
  }
}
