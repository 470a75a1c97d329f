package io.supervised.cdi.hazard;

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

  static boolean contains(Method unit) {
    return BY_CLASS.get(unit.getDeclaringClass()).contains(unit);
  }
}
