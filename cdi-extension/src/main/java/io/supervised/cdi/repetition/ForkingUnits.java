package io.supervised.cdi.repetition;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.feature.unit.UnitScope;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The units of work that call entities on other threads, as the deployment has found in their code. Thread-safe. */
public final class ForkingUnits {

  private static final ClassValue<Set<Method>> BY_CLASS = new ClassValue<>() {
    @Override
    protected Set<Method> computeValue(Class<?> type) {
      return ConcurrentHashMap.newKeySet();
    }
  };

  private ForkingUnits() {}

  public static void add(Method unit) {
    BY_CLASS.get(unit.getDeclaringClass()).add(unit);
  }

  /** Lets the threads of such a method join the current unit. */
  static void admitThreadsOf(Method unit) {
    if (BY_CLASS.get(unit.getDeclaringClass()).contains(unit)) {
      requireNonNull(UnitScope.current()).admitOtherThreads();
    }
  }
}
