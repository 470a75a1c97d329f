package io.supervised.engine.base.stub;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Keeps a value for each class. A {@link ClassValue} stores it in the class, so that a class of the JDK or the server
 * would retain this library after an undeployment. The values of such classes are kept here instead. Thread-safe.
 */
public final class ClassCache<T> {

  private final Map<Class<?>, T> ofParents = new ConcurrentHashMap<>();
  private final Function<Class<?>, T> compute;
  private final ClassValue<T> ofOthers = new ClassValue<>() {
    @Override
    protected T computeValue(Class<?> type) {
      return compute.apply(type);
    }
  };

  /** The function must not read this cache. */
  public ClassCache(Function<Class<?>, T> compute) {
    this.compute = compute;
  }

  @SuppressWarnings("ReferenceEquality")
  public T get(Class<?> type) {
    for (ClassLoader own = ClassCache.class.getClassLoader(); own != null; own = own.getParent()) {
      if (own.getParent() == type.getClassLoader()) {
        return ofParents.computeIfAbsent(type, compute);
      }
    }
    return ofOthers.get(type);
  }
}
