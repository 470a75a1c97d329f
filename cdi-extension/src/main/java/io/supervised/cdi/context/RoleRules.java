package io.supervised.cdi.context;

import io.supervised.engine.base.stub.Declarations;
import io.supervised.spi.DefinesRoles;
import jakarta.annotation.security.DeclareRoles;
import jakarta.annotation.security.DenyAll;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Checks callers against the security annotations of supervised beans. Thread-safe. */
final class RoleRules {

  private record BeanMethod(Class<?> bean, Method method) {}

  /** A caller needs one role of each list. */
  private final Map<BeanMethod, List<List<String>>> allowed = new ConcurrentHashMap<>();

  /** The roles that a bean names. Containers cannot list a user's roles, so the caller's node tests each of these. */
  static Stream<String> rolesOf(Class<?> bean) {
    return Declarations.annotationsIn(bean).flatMap(annotation -> {
      if (annotation instanceof RolesAllowed roles) {
        return Stream.of(roles.value());
      }
      return annotation instanceof DeclareRoles roles ? Stream.of(roles.value()) : Stream.empty();
    });
  }

  void check(Class<?> bean, Method method, Identity caller) {
    for (List<String> roles :
        allowed.computeIfAbsent(new BeanMethod(bean, method), RoleRules::read)) {
      if (roles.stream().noneMatch(caller::isInRole)) {
        throw roles.isEmpty()
            ? ContextLog.LOG.deniedToAll(bean.getName(), method.getName())
            : ContextLog.LOG.denied(bean.getName(), method.getName(), roles);
      }
    }
  }

  private static List<List<String>> read(BeanMethod called) {
    Class<?> bean = called.bean();
    return definingMethod(called)
        .map(defining -> Stream.concat(
            nearestRule(placesOf(bean, defining)).stream(),
            nearestRule(Declarations.typesOf(bean)).stream()))
        .orElseGet(() -> nearestRule(placesOf(bean, called.method())).stream())
        .toList();
  }

  /** The method that {@linkplain DefinesRoles defines the roles} of the called one. */
  private static Optional<Method> definingMethod(BeanMethod called) {
    Declarations declarations = Declarations.of(called.bean(), called.method());
    if (Stream.of(DenyAll.class, RolesAllowed.class, PermitAll.class)
        .anyMatch(own -> declarations.onMethod(own).isPresent())) {
      return Optional.empty();
    }
    return declarations.methods().stream()
        .flatMap(declared -> Stream.of(declared.getDeclaringClass().getDeclaredMethods()))
        .filter(sibling -> sibling.isAnnotationPresent(DefinesRoles.class))
        .findFirst();
  }

  /**
   * The method overrides its declaring class, as Jakarta Annotations specifies. If neither is annotated, overridden declarations and
   * finally the bean class apply, so that inheritance does not open a method by accident.
   */
  private static List<AnnotatedElement> placesOf(Class<?> bean, Method method) {
    List<AnnotatedElement> places = new ArrayList<>();
    for (Method declared : Declarations.of(bean, method).methods()) {
      places.add(declared);
      if (!isInherited(declared)) {
        places.add(declared.getDeclaringClass());
      }
    }
    places.add(bean);
    return places;
  }

  /** The roles that the first annotated place allows; empty if nothing is restricted. */
  private static Optional<List<String>> nearestRule(List<? extends AnnotatedElement> places) {
    for (AnnotatedElement place : places) {
      if (place.isAnnotationPresent(DenyAll.class)) {
        return Optional.of(List.of());
      } else if (place.isAnnotationPresent(RolesAllowed.class)) {
        return Optional.of(List.of(place.getAnnotation(RolesAllowed.class).value()));
      } else if (place.isAnnotationPresent(PermitAll.class)) {
        break;
      }
    }
    return Optional.empty();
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
