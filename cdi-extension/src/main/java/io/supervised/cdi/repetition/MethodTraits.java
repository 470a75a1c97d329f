package io.supervised.cdi.repetition;

import io.supervised.ByReference;
import io.supervised.cdi.transaction.KeyedUnits;
import io.supervised.cdi.transaction.UnitBeans;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.child.bean.EntityType;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the annotations of an intercepted method say.
 *
 * @param unit whether it is a unit of work
 * @param repeat whether the node may repeat that unit
 * @param byReference whether a local caller may share its arguments with a child
 * @param bindings as in {@link TrackedMethods#bindings}
 * @param faultTolerant whether one of them belongs to Fault Tolerance
 * @param others the number of those that do not
 */
record MethodTraits(
    boolean ofEntity,
    boolean unit,
    boolean repeat,
    boolean byReference,
    List<String> bindings,
    boolean faultTolerant,
    long others) {

  private static final ClassValue<Map<Method, MethodTraits>> KNOWN = new ClassValue<>() {
    @Override
    protected Map<Method, MethodTraits> computeValue(Class<?> target) {
      return new ConcurrentHashMap<>();
    }
  };

  static MethodTraits of(InvocationContext invocation) {
    Class<?> target = invocation.getTarget().getClass();
    return KNOWN.get(target).computeIfAbsent(invocation.getMethod(), method -> {
      Class<?> bean = KeyedUnits.beanClass(target);
      List<String> bindings = TrackedMethods.bindings(bean, method);
      long tolerant = bindings.stream().filter(TrackedMethods::isFaultTolerance).count();
      return new MethodTraits(
          Declarations.typesOf(bean).stream()
              .anyMatch(type -> EntityType.of(type).isPresent()),
          UnitBeans.beginsUnit(bean, method),
          UnitBeans.repeats(bean, method),
          Declarations.of(bean, method).onMethodOrType(ByReference.class).isPresent(),
          bindings,
          tolerant > 0,
          bindings.size() - tolerant);
    });
  }

  boolean isAsynchronous() {
    return bindings.contains(UnitBeans.ASYNCHRONOUS);
  }

  boolean hasTimeout() {
    return bindings.contains("org.eclipse.microprofile.faulttolerance.Timeout");
  }

  boolean hasFallback() {
    return bindings.contains("org.eclipse.microprofile.faulttolerance.Fallback");
  }

  /** Whether an interceptor may look at the result of a run. */
  boolean hasReaderOfResult() {
    return bindings.stream().anyMatch(each -> !each.startsWith("org.eclipse.microprofile."));
  }

  /** Whether one interceptor could change the instance before another one repeats the method. */
  boolean hasSeveralInterceptors() {
    return others + (faultTolerant ? 1 : 0) > 1;
  }
}
