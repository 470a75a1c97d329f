package io.supervised.engine.call;

import io.supervised.Concurrent;
import io.supervised.Receive;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.child.commit.CreatingMethods;
import io.supervised.engine.child.ledger.Route;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Caches the methods and types of this node's beans. Thread-safe. */
final class BeanMethods {

  /** The method key of a reliable message. The key of its handler would change with the name of the message class. */
  static final long MESSAGE = 0;

  private final Map<Class<?>, Bean> beans = new ConcurrentHashMap<>();

  /**
   * A method of a bean.
   *
   * @param concurrent whether it may run concurrently with other calls
   */
  record Target(Method method, boolean concurrent) {}

  private record Bean(Map<Long, Target> methods, Set<Long> types) {

    static Bean of(Class<?> type) {
      Map<Long, Target> methods = new HashMap<>();
      MethodTable.of(type)
          .all()
          .forEach(
              (key, method) -> methods.put(key, new Target(method, isConcurrent(type, method))));
      return new Bean(
          methods,
          Declarations.typesOf(type).stream()
              .map(MethodTable::key)
              .collect(Collectors.toUnmodifiableSet()));
    }

    private static boolean isConcurrent(Class<?> type, Method method) {
      return Declarations.of(type, method).onMethodOrType(Concurrent.class).isPresent();
    }
  }

  /**
   * Finds a method of a bean; null if the bean lacks it or is not of the type through which it is called.
   *
   * @param type by {@link MethodTable#key(Class)}
   * @param method by {@link MethodTable#key(Method)}
   */
  @Nullable
  Target find(Class<?> bean, long type, long method) {
    Bean cached = of(bean);
    return cached.types().contains(type) ? cached.methods().get(method) : null;
  }

  /** Whether {@link #find} succeeds, or the call is a reliable message for a type of the bean, which may have moved. */
  boolean accepts(Class<?> bean, long type, long method, List<String> context) {
    return method == MESSAGE
        ? of(bean).types().contains(type) || Route.ToChild.hasMovedType(bean, context)
        : find(bean, type, method) != null;
  }

  /** Whether a call may start an absent child of a bean. A reliable message may if any handler could create the child. */
  boolean mayStart(Class<?> bean, long type, long method, List<String> context) {
    if (!CallRouter.mayCreate(context) || !accepts(bean, type, method, context)) {
      return false;
    } else if (!CreatingMethods.existIn(bean)) {
      return true;
    }
    Target target = find(bean, type, method);
    return target != null
        ? CreatingMethods.mayCreate(bean, target.method())
        : of(bean).methods().values().stream()
            .map(Target::method)
            .anyMatch(each -> CreatingMethods.mayCreate(bean, each)
                && Declarations.of(bean, each).onMethod(Receive.class).isPresent());
  }

  private Bean of(Class<?> bean) {
    Bean cached = beans.get(bean); // takes no lock
    if (cached == null) {
      cached = beans.computeIfAbsent(bean, Bean::of);
    }
    return cached;
  }
}
