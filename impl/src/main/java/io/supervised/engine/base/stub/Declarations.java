package io.supervised.engine.base.stub;

import io.supervised.spi.Handler;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The declarations of a method in a type, its superclasses and then its interfaces, so that the annotations of a class
 * override inherited ones.
 */
public record Declarations(List<Method> methods) {

  /**
   * Finds the declarations of a method in a type and its supertypes, including those that it overrides with other
   * parameter types.
   */
  public static Declarations of(Class<?> type, Method method) {
    List<Class<?>> types = typesOf(type);
    List<Method> overloads = types.stream()
        .flatMap(each -> Stream.of(each.getDeclaredMethods())
            .filter(other -> mayOverride(other, method))
            .sorted(Comparator.comparing(Method::isBridge)))
        .toList();
    List<List<Class<?>>> signatures = new ArrayList<>(List.of(signature(method)));
    for (int at = 0; at < signatures.size(); at++) {
      List<Class<?>> known = signatures.get(at);
      for (Method other : overloads) {
        if (!signatures.contains(signature(other))
            && overloads.stream()
                .anyMatch(each -> signature(each).equals(known) && areOne(each, other, types))) {
          signatures.add(signature(other));
        }
      }
    }
    return new Declarations(
        overloads.stream().filter(each -> signatures.contains(signature(each))).toList());
  }

  /** The parameter types that a method or its bridge accepts in a type, with the type arguments of the supertypes filled in. */
  public static List<Class<?>> parameterTypes(Class<?> type, Method method) {
    Method written = method.isBridge()
        ? of(type, method).methods.stream()
            .filter(each -> !each.isBridge())
            .findFirst()
            .orElse(method)
        : method;
    return new TypeArguments(type).parametersOf(written);
  }

  /** The result type of a method in a type, with the type arguments of the supertypes filled in. */
  public static Class<?> returnType(Class<?> type, Method method) {
    return new TypeArguments(type).resultOf(method);
  }

  /** The methods through which libraries invoke a bean, as its {@link Handler} interfaces declare them. A default one counts if the bean overrides it. */
  public static Stream<Method> handlerMethodsOf(Class<?> bean) {
    return typesOf(bean).stream()
        .filter(type -> type.isAnnotationPresent(Handler.class))
        .flatMap(type -> Stream.of(type.getMethods()))
        .filter(method -> !Modifier.isStatic(method.getModifiers()))
        .filter(method -> !method.isDefault() || of(bean, method).methods().size() > 1);
  }

  /** A type and its supertypes: the classes from the subclass upward, then the interfaces, nearest first. */
  public static List<Class<?>> typesOf(Class<?> type) {
    Collection<Class<?>> types = new LinkedHashSet<>();
    Deque<Class<?>> interfaces = new ArrayDeque<>();
    for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
      types.add(at);
      interfaces.addAll(List.of(at.getInterfaces()));
    }
    while (!interfaces.isEmpty()) {
      Class<?> next = interfaces.remove();
      types.add(next);
      interfaces.addAll(List.of(next.getInterfaces()));
    }
    return new ArrayList<>(types);
  }

  /** The annotations of a type, its supertypes and all their methods. */
  public static Stream<Annotation> annotationsIn(Class<?> type) {
    return typesOf(type).stream()
        .flatMap(each ->
            Stream.<AnnotatedElement>concat(Stream.of(each), Stream.of(each.getDeclaredMethods())))
        .flatMap(element -> Stream.of(element.getDeclaredAnnotations()));
  }

  private static boolean mayOverride(Method one, Method other) {
    return one.getName().equals(other.getName())
        && one.getParameterCount() == other.getParameterCount()
        && !Modifier.isStatic(one.getModifiers())
        && !Modifier.isPrivate(one.getModifiers());
  }

  private static List<Class<?>> signature(Method method) {
    return List.of(method.getParameterTypes());
  }

  /** Whether two declarations have the same parameter types in some type that inherits both, so that one implementation serves both. */
  private static boolean areOne(Method one, Method other, List<Class<?>> types) {
    return !one.isBridge()
        && !other.isBridge()
        && types.stream()
            .filter(each -> one.getDeclaringClass().isAssignableFrom(each)
                && other.getDeclaringClass().isAssignableFrom(each))
            .map(TypeArguments::new)
            .anyMatch(heir -> heir.parametersOf(one).equals(heir.parametersOf(other)));
  }

  /** An annotation of the method itself. */
  public <A extends Annotation> Optional<A> onMethod(Class<A> annotation) {
    return methods.stream()
        .map(method -> method.getAnnotation(annotation))
        .filter(Objects::nonNull)
        .findFirst();
  }

  /** An annotation of the method, else of a type that declares it. */
  public <A extends Annotation> Optional<A> onMethodOrType(Class<A> annotation) {
    return onMethod(annotation)
        .or(() -> methods.stream()
            .<A>map(method -> method.getDeclaringClass().getAnnotation(annotation))
            .filter(Objects::nonNull)
            .findFirst());
  }
}
