package io.supervised.cdi.context;

import io.supervised.engine.base.stub.Declarations;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedType;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the restrictions of a bean that no check would apply, and gives one problem for each. */
final class MisplacedRoles {

  private static final Set<String> OF_JAVA_EE =
      Set.of("javax.annotation.security.RolesAllowed", "javax.annotation.security.DenyAll");

  /** A server checks the methods of session beans and JAX-RS resources itself. */
  private static final Set<String> SECURING = Set.of("jakarta.ejb", "jakarta.ws.rs");

  private MisplacedRoles() {}

  static Stream<String> ofSupervised(Class<?> bean) {
    return of(bean, method -> true);
  }

  /** {@code containerChecks} tells whether the container applies the annotations to the handler's other methods. */
  static Stream<String> ofHandler(Class<?> handler, boolean containerChecks) {
    // No caller asks for an optional method, so no role is checked for it.
    Set<Method> invoked = Declarations.handlerMethodsOf(handler)
        .filter(method -> !method.isDefault())
        .flatMap(method -> Declarations.of(handler, method).methods().stream())
        .collect(Collectors.toSet());
    boolean secured = containerChecks
        || RoleRules.annotationsIn(handler)
            .map(annotation -> annotation.annotationType().getPackageName())
            .anyMatch(SECURING::contains);
    return of(handler, method -> secured || invoked.contains(method));
  }

  private static Stream<String> of(Class<?> bean, Predicate<Method> checked) {
    Stream<String> outdated = RoleRules.annotationsIn(bean)
        .map(annotation -> annotation.annotationType().getName())
        .filter(OF_JAVA_EE::contains)
        .map(name -> ContextLog.LOG.javaEeAnnotation(bean.getName(), name));
    Stream<String> ofMethods = Declarations.typesOf(bean).stream()
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method -> !method.isSynthetic())
        .flatMap(method -> RoleRules.at(method)
            .filter(rule -> !rule.isOpen())
            .flatMap(rule -> problem(bean, method, rule, checked.test(method)))
            .stream());
    return Stream.concat(outdated, ofMethods).distinct().sorted();
  }

  private static Optional<String> problem(
      Class<?> bean, Method method, Rule rule, boolean checked) {
    String place = method.getDeclaringClass().getName() + "." + method.getName() + "()";
    int modifiers = method.getModifiers();
    if (!checked || Modifier.isPrivate(modifiers) || Modifier.isStatic(modifiers)) {
      return Optional.of(ContextLog.LOG.neverCalled(place, bean.getName()));
    } else if (isOverriddenWithOwnRule(bean, method)) {
      return Optional.empty();
    }
    return RoleRules.ofMethod(bean, method).implies(rule)
        ? Optional.empty()
        : Optional.of(ContextLog.LOG.hiddenRestriction(place, bean.getName()));
  }

  /** A method of a class implements those of the bean's interfaces, even if that class does not name them. */
  private static boolean isOverriddenWithOwnRule(Class<?> bean, Method method) {
    Class<?> owner = method.getDeclaringClass();
    return Declarations.of(bean, method).methods().stream()
        .filter(other -> !other.isBridge() && RoleRules.at(other).isPresent())
        .map(Method::getDeclaringClass)
        .anyMatch(type -> type != owner
            && (owner.isAssignableFrom(type) || (owner.isInterface() && !type.isInterface())));
  }

  /** The rules are read from the class files, which lack what a portable extension has added. */
  static Stream<String> added(AnnotatedType<?> type) {
    Class<?> bean = type.getJavaClass();
    Set<Annotation> written = RoleRules.annotationsIn(bean).collect(Collectors.toSet());
    return Stream.<Annotated>concat(Stream.of(type), type.getMethods().stream())
        .flatMap(place -> place.getAnnotations().stream())
        .filter(annotation -> RoleRules.restricts(annotation) && !written.contains(annotation))
        .map(annotation -> ContextLog.LOG.addedByExtension(
            bean.getName(), annotation.annotationType().getSimpleName()))
        .distinct();
  }
}
