package io.supervised.engine.base.stub;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    Set<List<Class<?>>> signatures = new LinkedHashSet<>();
    signatures.add(List.of(method.getParameterTypes()));
    types.stream()
        .flatMap(each -> Stream.of(each.getDeclaredMethods()))
        .filter(other -> other.isBridge() && isBridgeTo(method, other))
        .filter(bridge -> hasSingleTarget(bridge))
        .forEach(bridge -> signatures.add(List.of(bridge.getParameterTypes())));
    return new Declarations(types.stream()
        .flatMap(each -> signatures.stream().map(signature -> find(each, method, signature)))
        .filter(Objects::nonNull)
        .toList());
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

  private static boolean isBridgeTo(Method method, Method bridge) {
    Class<?>[] theirs = bridge.getParameterTypes();
    Class<?>[] ours = method.getParameterTypes();
    return bridge.getName().equals(method.getName())
        && theirs.length == ours.length
        && Stream.iterate(0, i -> i < ours.length, i -> i + 1)
            .allMatch(i -> theirs[i].isAssignableFrom(ours[i]));
  }

  /** Reflection does not show which of several overloads a bridge calls, so an ambiguous bridge matches none. */
  private static boolean hasSingleTarget(Method bridge) {
    return Stream.of(bridge.getDeclaringClass().getDeclaredMethods())
            .filter(method -> !method.isBridge() && isBridgeTo(method, bridge))
            .count()
        == 1;
  }

  private static @Nullable Method find(
      Class<?> type, Method method, List<Class<?>> parameterTypes) {
    return Arrays.stream(type.getDeclaredMethods())
        .filter(each -> each.getName().equals(method.getName())
            && List.of(each.getParameterTypes()).equals(parameterTypes))
        .filter(each ->
            !Modifier.isStatic(each.getModifiers()) && !Modifier.isPrivate(each.getModifiers()))
        .findFirst()
        .orElse(null);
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
