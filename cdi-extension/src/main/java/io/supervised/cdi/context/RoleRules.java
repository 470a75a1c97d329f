package io.supervised.cdi.context;

import io.supervised.engine.base.failure.ProductClasses;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.call.ContextPropagation.Access;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.spi.DefinesRoles;
import jakarta.annotation.security.DeclareRoles;
import jakarta.annotation.security.DenyAll;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Checks callers against the security annotations of supervised beans. Thread-safe. */
final class RoleRules {

  private record BeanMethod(Class<?> bean, Method method) {}

  private final Map<BeanMethod, Rule> rules = new ConcurrentHashMap<>();

  /** The roles that a bean names. Containers cannot list a user's roles, so the caller's node tests each of these. */
  static Stream<String> rolesOf(Class<?> bean) {
    return annotationsIn(bean).flatMap(annotation -> switch (annotation) {
      case RolesAllowed roles -> Stream.of(roles.value());
      case DeclareRoles roles -> Stream.of(roles.value());
      default -> Stream.empty();
    });
  }

  /** Whether an annotation excludes any user from any use of a bean. */
  static boolean isRestricted(Class<?> bean) {
    return annotationsIn(bean).anyMatch(RoleRules::restricts);
  }

  static boolean restricts(Annotation annotation) {
    return annotation instanceof RolesAllowed || annotation instanceof DenyAll;
  }

  /** The annotations of a bean, of its supertypes, of all their methods, and of the stereotypes among them. */
  static Stream<Annotation> annotationsIn(Class<?> bean) {
    Set<Class<?>> seen = new HashSet<>();
    return Declarations.annotationsIn(bean).flatMap(each -> withStereotyped(each, seen));
  }

  private static Stream<Annotation> withStereotyped(Annotation annotation, Set<Class<?>> seen) {
    Class<?> type = annotation.annotationType();
    return Stream.concat(
        Stream.of(annotation),
        seen.add(type)
            ? Stream.of(type.getDeclaredAnnotations()).flatMap(each -> withStereotyped(each, seen))
            : Stream.empty());
  }

  void check(Class<?> bean, Method method, Identity caller) {
    List<String> roles = rules
        .computeIfAbsent(new BeanMethod(bean, method), called -> ofCall(bean, method))
        .failedBy(caller);
    if (roles != null) {
      throw roles.isEmpty()
          ? ContextLog.LOG.deniedToAll(bean.getName(), method.getName())
          : ContextLog.LOG.denied(bean.getName(), method.getName(), roles);
    }
  }

  static Rule ofCall(Class<?> bean, Method method) {
    return definingMethod(bean, method)
        .map(defining -> ofMethod(bean, defining).and(ofClass(bean)))
        .orElseGet(() -> ofMethod(bean, method));
  }

  /** A lookup usually precedes a call, so a user who may call a method of the application may also look its entity up. */
  static Rule ofAccess(Class<?> bean, Access access) {
    Optional<Method> defining = definingMethodAmong(Declarations.typesOf(bean).stream());
    if (defining.isPresent()) {
      return ofMethod(bean, defining.get()).and(ofClass(bean));
    }
    Rule ofClass = ofClass(bean);
    return access == Access.DATA || ofClass.isOpen()
        ? ofClass
        : MethodTable.of(bean).all().values().stream()
            .filter(method -> !JdkTypes.isJdkClass(method.getDeclaringClass())
                && !ProductClasses.contains(method.getDeclaringClass().getName()))
            .map(method -> ofMethod(bean, method))
            .reduce(ofClass, Rule::or);
  }

  /** The rule of the nearest annotated class, or else those of all interfaces. */
  private static Rule ofClass(Class<?> bean) {
    List<Class<?>> types = Declarations.typesOf(bean);
    return nearest(types.stream().filter(type -> !type.isInterface()))
        .orElseGet(() -> ofAll(types.stream().filter(Class::isInterface)));
  }

  /** The method that {@linkplain DefinesRoles defines the roles} of the called one. */
  private static Optional<Method> definingMethod(Class<?> bean, Method method) {
    Declarations declarations = Declarations.of(bean, method);
    return nearest(declarations.methods().stream()).isPresent()
        ? Optional.empty()
        : definingMethodAmong(declarations.methods().stream().map(Method::getDeclaringClass));
  }

  private static Optional<Method> definingMethodAmong(Stream<Class<?>> types) {
    return types
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method -> method.isAnnotationPresent(DefinesRoles.class))
        .findFirst();
  }

  /**
   * The method overrides its declaring class, as Jakarta Annotations specifies. If neither is annotated, overridden declarations and
   * then the bean's classes apply, so that inheritance does not open a method by accident. An interface applies only to its own
   * methods, or to all if it has none.
   */
  static Rule ofMethod(Class<?> bean, Method method) {
    List<Class<?>> types = Declarations.typesOf(bean);
    List<AnnotatedElement> places = new ArrayList<>();
    for (Method declared : Declarations.of(bean, method).methods()) {
      places.add(declared);
      if (!isInherited(declared)) {
        places.add(declared.getDeclaringClass());
      }
    }
    types.stream().filter(type -> !type.isInterface()).forEach(places::add);
    return nearest(places.stream())
        .orElseGet(() -> ofAll(types.stream()
            .filter(type ->
                type.isInterface() && (type.getMethods().length == 0 || inherits(type, method)))));
  }

  private static boolean inherits(Class<?> type, Method method) {
    return !Declarations.of(type, method).methods().isEmpty();
  }

  private static Optional<Rule> nearest(Stream<? extends AnnotatedElement> places) {
    return places.flatMap(place -> at(place).stream()).findFirst();
  }

  private static Rule ofAll(Stream<Class<?>> types) {
    return types.flatMap(type -> at(type).stream()).reduce(Rule.OPEN, Rule::and);
  }

  /** The rule of a place's own annotations, or else those of all its stereotypes; empty if it has none. */
  static Optional<Rule> at(AnnotatedElement place) {
    return at(place, new HashSet<>());
  }

  private static Optional<Rule> at(AnnotatedElement place, Set<Class<?>> seen) {
    if (place.isAnnotationPresent(DenyAll.class)) {
      return Optional.of(Rule.anyOf(List.of()));
    } else if (place.isAnnotationPresent(RolesAllowed.class)) {
      return Optional.of(
          Rule.anyOf(List.of(place.getAnnotation(RolesAllowed.class).value())));
    } else if (place.isAnnotationPresent(PermitAll.class)) {
      return Optional.of(Rule.OPEN);
    }
    return Stream.of(place.getDeclaredAnnotations())
        .map(Annotation::annotationType)
        .filter(seen::add)
        .flatMap(stereotype -> at(stereotype, seen).stream())
        .reduce(Rule::and);
  }

  /** The compiler adds a bridge to a public class for each public method that it inherits from a non-public one. */
  private static boolean isInherited(Method method) {
    return method.isBridge()
        && Stream.of(method.getDeclaringClass().getDeclaredMethods())
            .noneMatch(other -> !other.isBridge()
                && other.getName().equals(method.getName())
                && other.getParameterCount() == method.getParameterCount());
  }
}
