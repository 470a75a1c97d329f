package io.supervised.engine.call;

import io.supervised.ReadOnly;
import io.supervised.engine.base.stub.BeanAnnotations;
import io.supervised.engine.base.stub.Declarations;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Caches the call plan of each method. Thread-safe. */
final class CallPlans {

  private final List<Class<?>> beans;
  private final Map<Key, CallPlan> plans = new ConcurrentHashMap<>();
  private final Set<CallPlan> calledWithoutKey = ConcurrentHashMap.newKeySet();

  private record Key(Class<?> type, Method method) {}

  /** Plans for children of these beans. */
  CallPlans(Collection<Class<?>> beans) {
    this.beans = List.copyOf(beans);
  }

  /** Returns the plan of a method that is called through the given type. */
  CallPlan of(Class<?> type, Method method) {
    return plans.computeIfAbsent(
        new Key(type, method), key -> CallPlan.of(type, beanOf(type), method));
  }

  boolean isReadOnly(Class<?> type, Method method) {
    return Declarations.of(beanOf(type), method).onMethod(ReadOnly.class).isPresent();
  }

  /** Warns once for each method, since an application may pass null on purpose. */
  void warnOfNullKey(CallPlan plan) {
    if (calledWithoutKey.add(plan)) {
      plans.forEach((called, known) -> {
        if (known.equals(plan)) {
          CallLog.LOG.nullKey(called.type().getName(), called.method().getName());
        }
      });
    }
  }

  /**
   * Returns the only bean of a type, or else the type itself: a caller does not know which of several beans its child
   * has.
   */
  private Class<?> beanOf(Class<?> type) {
    List<Class<?>> candidates = beans.contains(type)
        ? List.of(type)
        : beans.stream().filter(type::isAssignableFrom).toList();
    return candidates.size() == 1 ? candidates.get(0) : type;
  }

  /** Whether a class is annotated as a supervised bean, but is not deployed as one. */
  boolean isUndiscovered(Class<?> type) {
    return BeanAnnotations.definition(type).isPresent()
        && beans.stream().noneMatch(type::isAssignableFrom);
  }
}
