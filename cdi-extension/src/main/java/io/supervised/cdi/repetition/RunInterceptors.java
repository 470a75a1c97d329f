package io.supervised.cdi.repetition;

import io.supervised.cdi.hazard.CodeInspection;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Surround the other interceptors of a tracked method, and report its calls and runs to an {@link InterceptedCall}. */
public final class RunInterceptors {

  public static final List<Class<?>> ALL = List.of(
      AroundCall.class, AroundFaultTolerance.class, WithinFaultTolerance.class, AroundRun.class);

  private static final String KEY = InterceptedCall.class.getName();

  private RunInterceptors() {}

  /** Null unless {@link AroundRun} will see this invocation, and begin its unit of work if no other interceptor has. */
  static @Nullable InterceptedCall callOf(InvocationContext invocation) {
    return (InterceptedCall) invocation.getContextData().get(KEY);
  }

  /** Runs just inside the transaction, which it must be able to roll back. */
  @RunsTracked
  @Interceptor
  @Priority(CodeInspection.OUTERMOST_PRIORITY)
  public static class AroundCall implements Serializable {
    private static final long serialVersionUID = 1L;

    private final UnitRunner units;

    @Inject
    public AroundCall(BeanManager container) {
      this.units = new UnitRunner(container);
    }

    @AroundInvoke
    public @Nullable Object intercept(InvocationContext invocation) throws Exception {
      InterceptedCall call = new InterceptedCall(invocation, units);
      if (!call.isReversible()) {
        return invocation.proceed();
      }
      invocation.getContextData().put(KEY, call);
      return call.intercept(invocation);
    }
  }

  /** Runs just outside the priority that MicroProfile Fault Tolerance prescribes. */
  @RunsTracked
  @Interceptor
  @Priority(Interceptor.Priority.PLATFORM_AFTER + 9)
  public static class AroundFaultTolerance implements Serializable {
    private static final long serialVersionUID = 1L;

    @AroundInvoke
    public @Nullable Object intercept(InvocationContext invocation) throws Exception {
      return invocation.getContextData().get(KEY) instanceof InterceptedCall call
          ? call.aroundFaultTolerance(invocation)
          : invocation.proceed();
    }
  }

  /** Runs inside Fault Tolerance, and outside the interceptors for metrics and validation. */
  @RunsTracked
  @Interceptor
  @Priority(Interceptor.Priority.PLATFORM_AFTER + 19)
  public static class WithinFaultTolerance implements Serializable {

    private static final long serialVersionUID = 1L;

    @AroundInvoke
    public @Nullable Object intercept(InvocationContext invocation) throws Exception {
      return invocation.getContextData().get(KEY) instanceof InterceptedCall call
          ? call.withinFaultTolerance(invocation)
          : invocation.proceed();
    }
  }

  /** Runs last. Its priority leaves room for containers that compare priorities by subtraction. */
  @RunsTracked
  @Interceptor
  @Priority(Integer.MAX_VALUE / 2)
  public static class AroundRun implements Serializable {
    private static final long serialVersionUID = 1L;

    @AroundInvoke
    public @Nullable Object intercept(InvocationContext invocation) throws Exception {
      return invocation.getContextData().get(KEY) instanceof InterceptedCall call
          ? call.run(invocation)
          : invocation.proceed();
    }
  }
}
