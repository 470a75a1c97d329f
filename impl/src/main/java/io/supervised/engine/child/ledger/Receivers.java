package io.supervised.engine.child.ledger;

import io.supervised.Undeliverable;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodTable;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The methods of a type that receive messages.
 *
 * @param type named in error messages
 */
public record Receivers(Class<?> type, List<Method> methods) {

  public static Receivers of(
      Class<?> type, Collection<Method> callable, Predicate<Method> receives) {
    return new Receivers(
        type,
        callable.stream()
            .filter(method -> !method.isBridge() && method.getParameterCount() == 1)
            .filter(receives)
            .toList());
  }

  /** The {@link Undeliverable} methods of a bean. */
  public static Receivers ofUndeliverable(Class<?> bean) {
    return new Receivers(
        bean,
        MethodTable.of(bean).all().values().stream()
            .filter(method -> !method.isBridge() && method.getParameterCount() == 2)
            .filter(method ->
                Declarations.of(bean, method).onMethod(Undeliverable.class).isPresent())
            .toList());
  }

  /** The message types that more than one method accepts. */
  public List<Class<?>> duplicates() {
    Set<Class<?>> seen = new HashSet<>();
    return methods.stream()
        .<Class<?>>map(Receivers::taken)
        .filter(each -> !seen.add(each))
        .toList();
  }

  /**
   * Returns the method that accepts a message; of several, the one with the most specific parameter type.
   *
   * @throws IllegalArgumentException if no method accepts it, or the choice is ambiguous
   */
  public Method find(Object message) {
    List<Method> fitting =
        methods.stream().filter(method -> taken(method).isInstance(message)).toList();
    List<Method> best = fitting.stream()
        .filter(method ->
            fitting.stream().allMatch(other -> taken(other).isAssignableFrom(taken(method))))
        .toList();
    if (best.size() != 1) {
      throw LedgerLog.LOG.noReceiver(
          type.getName(),
          message.getClass().getName(),
          (fitting.isEmpty() ? methods : fitting).stream().map(Receivers::taken).toList());
    }
    return best.get(0);
  }

  private static Class<?> taken(Method method) {
    return MethodType.methodType(method.getParameterTypes()[0]).wrap().returnType();
  }
}
