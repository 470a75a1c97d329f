package io.supervised.cdi.definition;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.codec.adapter.AdapterDefinition;
import io.supervised.spi.DeclaresHandler;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.AmbiguousResolutionException;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Decorator;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.inject.Inject;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the {@linkplain DeclaresHandler declared handlers} of all modules during the deployment, and chooses their beans. Thread-safe. */
public final class HandlerBeans {

  /** The bean that serves a handler. */
  public record Chosen(Class<?> type, Bean<?> bean) {}

  private static final Comparator<Class<?>> BY_NAME = Comparator.comparing(Class::getName);

  /** Any other class without a bean was disabled on purpose, as by a veto. */
  private final Set<Class<?>> uninstantiable = new LinkedHashSet<>();

  private final Map<Class<?>, Bean<?>> beans = new HashMap<>();
  private final Map<Class<?>, Chosen> chosen = new LinkedHashMap<>();

  /** Records a discovered type. A stateless session bean gets the only scope that it may have, in place of that of its stereotype. */
  public <T> void see(ProcessAnnotatedType<T> event, BeanManager container) {
    AnnotatedType<T> annotated = event.getAnnotatedType();
    Class<T> type = annotated.getJavaClass();
    if (type.isAnnotation() || !isDeclaration(type)) {
      return;
    }
    if (HandlerCheck.annotationOf(Set.of(HandlerCheck.STATELESS), type).isPresent()
        && annotated.getAnnotations().stream()
            .map(Annotation::annotationType)
            .noneMatch(kind -> container.isScope(kind))) {
      event.configureAnnotatedType().add(Dependent.Literal.INSTANCE);
    }
    if (!isInstantiable(annotated) && !annotated.isAnnotationPresent(Alternative.class)) {
      synchronized (this) {
        uninstantiable.add(type);
      }
    }
  }

  /** Records an enabled bean. Quarkus also shows producers with the class that declares them. */
  public synchronized void see(Class<?> type, Bean<?> bean) {
    if (!(bean instanceof Decorator) && declarationsOf(type).findAny().isPresent()) {
      beans.merge(
          type,
          bean,
          (first, other) -> hasType(other, type) && !hasType(first, type) ? other : first);
    }
  }

  /** Chooses the beans once all are known, and returns the problems of all handlers. */
  public synchronized List<String> resolve(
      BeanManager container,
      Predicate<Class<?>> isSupervised,
      Function<String, Optional<String>> settings) {
    List<Class<?>> declared = Stream.concat(
            uninstantiable.stream(), beans.keySet().stream().flatMap(HandlerBeans::declarationsOf))
        .distinct()
        .sorted(BY_NAME)
        .toList();
    List<String> problems = new ArrayList<>();
    for (Class<?> handler : declared) {
      List<Class<?>> candidates = beans.keySet().stream()
          .filter(handler::isAssignableFrom)
          .sorted(BY_NAME)
          .toList();
      Optional<Class<?>> choice = choose(handler, candidates, container);
      if (choice.isPresent()) {
        chosen.put(handler, new Chosen(choice.get(), beanOf(choice.get())));
      } else if (candidates.isEmpty()) {
        problems.add(HandlerLog.LOG.noBean(handler.getName()));
      } else {
        problems.add(HandlerLog.LOG.ambiguous(
            handler.getName(), candidates.stream().map(Class::getName).toList()));
      }
    }
    for (Chosen each : new LinkedHashSet<>(chosen.values())) {
      if (isSupervised.test(each.type())) {
        problems.add(HandlerLog.LOG.supervised(each.type().getName()));
      }
      problems.addAll(HandlerCheck.problems(each.type(), each.bean()));
    }
    declared.stream()
        .flatMap(HandlerBeans::stereotypesOf)
        .distinct()
        .forEach(stereotype -> problems.addAll(rulesOf(stereotype)
            .problems(
                declared.stream()
                    .filter(type -> type.isAnnotationPresent(stereotype))
                    .toList(),
                settings)));
    return problems;
  }

  /** The result of {@link #resolve}, by the declared class in the order of the names. */
  public synchronized Map<Class<?>, Chosen> chosen() {
    return new LinkedHashMap<>(chosen);
  }

  /** Where the container finds several beans, it prefers the handler's own, and then the one that declares no further handler. */
  private Optional<Class<?>> choose(
      Class<?> handler, List<Class<?>> candidates, BeanManager container) {
    if (candidates.size() < 2) {
      return candidates.stream().findAny();
    }
    try {
      Bean<?> injected =
          container.resolve(candidates.stream().map(this::beanOf).collect(Collectors.toSet()));
      return candidates.stream().filter(type -> beanOf(type).equals(injected)).findAny();
    } catch (AmbiguousResolutionException several) {
      if (candidates.stream().map(this::beanOf).anyMatch(Bean::isAlternative)) {
        return Optional.empty();
      } else if (candidates.contains(handler)) {
        return Optional.of(handler);
      }
      List<Class<?>> nearest = candidates.stream()
          .filter(type -> declarationsOf(type).findFirst().orElseThrow() == handler)
          .toList();
      return nearest.size() == 1 ? Optional.of(nearest.get(0)) : Optional.empty();
    }
  }

  private Bean<?> beanOf(Class<?> type) {
    return requireNonNull(beans.get(type));
  }

  private static boolean hasType(Bean<?> bean, Class<?> type) {
    return bean.getTypes().stream().anyMatch(each -> AdapterDefinition.erasure(each) == type);
  }

  /** The constructors of an inner class have a parameter for its owner. */
  private static boolean isInstantiable(AnnotatedType<?> annotated) {
    Class<?> type = annotated.getJavaClass();
    return !Modifier.isAbstract(type.getModifiers())
        && (type.getEnclosingClass() == null || Modifier.isStatic(type.getModifiers()))
        && annotated.getConstructors().stream()
            .anyMatch(
                each -> each.getParameters().isEmpty() || each.isAnnotationPresent(Inject.class));
  }

  private static Stream<Class<?>> declarationsOf(Class<?> type) {
    return Declarations.typesOf(type).stream().filter(HandlerBeans::isDeclaration);
  }

  private static boolean isDeclaration(Class<?> type) {
    return stereotypesOf(type).findAny().isPresent();
  }

  private static Stream<Class<? extends Annotation>> stereotypesOf(Class<?> type) {
    return Stream.of(type.getDeclaredAnnotations())
        .<Class<? extends Annotation>>map(Annotation::annotationType)
        .filter(kind -> kind.isAnnotationPresent(DeclaresHandler.class));
  }

  private static DeclaresHandler.Rules rulesOf(Class<? extends Annotation> stereotype) {
    try {
      Constructor<? extends DeclaresHandler.Rules> constructor =
          stereotype.getAnnotation(DeclaresHandler.class).value().getDeclaredConstructor();
      constructor.setAccessible(true);
      return constructor.newInstance();
    } catch (ReflectiveOperationException invalid) {
      throw new LinkageError("the rules of " + stereotype + " cannot be created", invalid);
    }
  }
}
