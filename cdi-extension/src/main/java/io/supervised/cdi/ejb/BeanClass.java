package io.supervised.cdi.ejb;

import io.supervised.Cron;
import io.supervised.Every;
import io.supervised.engine.base.stub.Declarations;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A supervised class, with its members as an EJB container would select them. */
final class BeanClass {

  private static final Set<String> SET_BY_OTHERS = Set.of(
      "Keep",
      "Inject",
      "Resource",
      "EJB",
      "PersistenceContext",
      "PersistenceUnit",
      "WebServiceRef",
      "Context",
      "ConfigProperty");

  private final AnnotatedType<?> annotated;
  private final List<Method> methods;

  BeanClass(AnnotatedType<?> annotated) {
    this.annotated = annotated;
    this.methods = methodsOf(annotated.getJavaClass());
  }

  /** The methods of a class and its superclasses that are not overridden, and those of its interfaces. */
  static List<Method> methodsOf(Class<?> type) {
    return Declarations.typesOf(type).stream()
        .flatMap(each -> Stream.of(each.getDeclaredMethods()))
        .filter(method -> !method.isSynthetic() && !isOverridden(type, method))
        .sorted(Comparator.comparing(Method::getName))
        .toList();
  }

  private static boolean isOverridden(Class<?> type, Method method) {
    return method.getDeclaringClass() != type
        && !method.getDeclaringClass().isInterface()
        && !Modifier.isPrivate(method.getModifiers())
        && Declarations.of(type, method).methods().stream()
            .filter(each -> !each.isBridge())
            .limit(1)
            .anyMatch(nearest -> !nearest.equals(method));
  }

  static Stream<Field> fieldsOf(Class<?> type) {
    return Declarations.typesOf(type).stream()
        .flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(field -> !field.isSynthetic());
  }

  static boolean isTimer(Method method) {
    return isScheduled(method) || EjbApi.on(method, "Timeout").isPresent();
  }

  static boolean isScheduled(Method method) {
    return method.isAnnotationPresent(Every.class)
        || method.isAnnotationPresent(Cron.class)
        || EjbApi.on(method, "Schedule").isPresent()
        || EjbApi.on(method, "Schedules").isPresent();
  }

  static boolean isLifeCycleCallback(Method method) {
    return method.isAnnotationPresent(PostConstruct.class)
        || method.isAnnotationPresent(PreDestroy.class);
  }

  Class<?> type() {
    return annotated.getJavaClass();
  }

  Stream<Method> methods() {
    return methods.stream();
  }

  /** The methods that callers and timers run. */
  Stream<Method> businessMethods() {
    return methods()
        .filter(method ->
            !method.getDeclaringClass().isInterface() && !Modifier.isStatic(method.getModifiers()))
        .filter(method -> Modifier.isPublic(method.getModifiers())
            || isTimer(method)
            || (!Modifier.isPrivate(method.getModifiers())
                && EjbApi.on(method, "TransactionAttribute").isPresent()))
        .filter(method -> !isLifeCycleCallback(method)
            && !isSetByOthers(method)
            && !List.of(method.getParameterTypes()).contains(InvocationContext.class));
  }

  /** The fields that can change, and whose content a restart loses. */
  Stream<Field> unkeptFields() {
    return fieldsOf(type())
        .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
            && !isSetByOthers(field))
        .filter(field -> !Modifier.isFinal(field.getModifiers())
            || !(field.getType().isPrimitive() || field.getType() == String.class));
  }

  private static boolean isSetByOthers(AnnotatedElement member) {
    return Stream.of(member.getAnnotations())
        .anyMatch(each -> SET_BY_OTHERS.contains(each.annotationType().getSimpleName()));
  }

  /** What the container sees on a method and then on the class, also through stereotypes and interceptor bindings. */
  List<Annotation> annotationsFor(Method method) {
    List<Annotation> found = new ArrayList<>();
    annotated.getMethods().stream()
        .filter(each -> each.getJavaMember().equals(method))
        .forEach(each -> collect(each.getAnnotations(), found));
    collect(annotated.getAnnotations(), found);
    return found;
  }

  private static void collect(Collection<Annotation> annotations, List<Annotation> found) {
    List<Annotation> added =
        annotations.stream().filter(each -> !found.contains(each)).toList();
    found.addAll(added);
    added.forEach(each -> collect(List.of(each.annotationType().getAnnotations()), found));
  }

  Optional<Transactional> transactional(Method method) {
    return annotationsFor(method).stream()
        .filter(Transactional.class::isInstance)
        .map(Transactional.class::cast)
        .findFirst();
  }
}
