package io.supervised.engine.child.ledger;

import io.supervised.Receive;
import io.supervised.Undeliverable;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodTable;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The methods of a type that receive messages.
 *
 * @param type named in error messages
 */
public record Receivers(Class<?> type, List<Handler> handlers) {

  /**
   * A method, and the messages that it accepts once the type arguments of the supertypes are filled in.
   *
   * @param declared the wider type that its signature has, if its parameter is a type variable
   */
  record Handler(Method method, Class<?> accepted, Class<?> declared) {

    static Handler of(Class<?> type, Method method) {
      return new Handler(
          method,
          boxed(Declarations.parameterTypes(type, method).get(0)),
          boxed(method.getParameterTypes()[0]));
    }

    private static Class<?> boxed(Class<?> type) {
      return MethodType.methodType(type).wrap().returnType();
    }

    /** A method that names a class takes precedence over an inherited one that accepts it through a type variable. */
    boolean isAsSpecificAs(Handler other) {
      return accepted == other.accepted
          ? other.declared.isAssignableFrom(declared)
          : other.accepted.isAssignableFrom(accepted);
    }

    /** Whether both reach the same implementation: one is a bridge, or a declaration that the other overrides. */
    boolean leadsTo(Handler other) {
      return method.getName().equals(other.method.getName())
          && accepted == other.accepted
          && method.getParameterTypes()[0].isPrimitive()
              == other.method.getParameterTypes()[0].isPrimitive();
    }
  }

  public static Receivers of(
      Class<?> type, Collection<Method> callable, Predicate<Method> receives) {
    return of(type, callable, 1, receives);
  }

  /** The {@link Receive} methods of a bean. */
  public static Receivers of(Class<?> bean) {
    return annotated(bean, Receive.class, 1);
  }

  /** The {@link Undeliverable} methods of a bean. */
  public static Receivers ofUndeliverable(Class<?> bean) {
    return annotated(bean, Undeliverable.class, 2);
  }

  private static Receivers annotated(
      Class<?> bean, Class<? extends Annotation> annotation, int parameters) {
    return of(
        bean,
        MethodTable.of(bean).all().values(),
        parameters,
        method -> Declarations.of(bean, method).onMethod(annotation).isPresent());
  }

  /** Keeps a bridge only if it is the one way to call a method, as for a public method of a superclass that is not public. */
  private static Receivers of(
      Class<?> type, Collection<Method> callable, int parameters, Predicate<Method> receives) {
    List<Handler> handlers = new ArrayList<>();
    callable.stream()
        .filter(method -> method.getParameterCount() == parameters && receives.test(method))
        .sorted(Comparator.comparing(Method::isBridge))
        .map(method -> Handler.of(type, method))
        .filter(handler -> handlers.stream().noneMatch(handler::leadsTo))
        .forEachOrdered(handlers::add);
    return new Receivers(type, List.copyOf(handlers));
  }

  public List<Method> methods() {
    return handlers.stream().map(Handler::method).toList();
  }

  /** The message types for which several methods are equally specific. */
  public List<Class<?>> duplicates() {
    return handlers.stream()
        .<Class<?>>map(Handler::accepted)
        .distinct()
        .filter(message ->
            best(handlers.stream().filter(each -> each.accepted() == message).toList())
                    .size()
                != 1)
        .toList();
  }

  /**
   * Returns the method that accepts a message; of several, the one with the most specific parameter type.
   *
   * @throws IllegalArgumentException if no method accepts it, or the choice is ambiguous
   */
  public Method find(Object message) {
    List<Handler> fitting =
        handlers.stream().filter(each -> each.accepted().isInstance(message)).toList();
    List<Handler> best = best(fitting);
    if (best.size() != 1) {
      throw LedgerLog.LOG.noReceiver(
          type.getName(),
          message.getClass().getName(),
          (fitting.isEmpty() ? handlers : fitting)
              .stream().map(Handler::accepted).toList());
    }
    return best.get(0).method();
  }

  private static List<Handler> best(List<Handler> fitting) {
    return fitting.stream()
        .filter(handler -> fitting.stream().allMatch(handler::isAsSpecificAs))
        .toList();
  }
}
