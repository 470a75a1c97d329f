package io.supervised.cdi.inject;

import io.supervised.engine.base.reflect.Reflection;
import jakarta.enterprise.inject.AmbiguousResolutionException;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.InjectionTarget;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Hides the injection points of supervised beans from the container, which would refuse two cases that stubs make harmless: cycles of
 * {@code @Dependent} beans, and non-serializable classes in beans with a passivating scope.
 */
public final class SupervisedPoints {

  private final Collection<Class<?>> supervised;
  private final List<InjectionTarget<?>> targets = new ArrayList<>();

  /** The collection may still grow. */
  public SupervisedPoints(Collection<Class<?>> supervised) {
    this.supervised = supervised;
  }

  /** Takes over the validation of the target's points that ask for supervised beans. */
  public void takeOver(InjectionTarget<?> target) {
    targets.add(target);
  }

  /** The points that are left to the container. */
  public Set<InjectionPoint> othersOf(InjectionTarget<?> target) {
    return of(target, point -> !asksForSupervised(point.getType()));
  }

  /** Validates the points that were hidden from the container. */
  public void validate(
      BeanManager container, Collection<Bean<?>> supervisedBeans, Consumer<Exception> problems) {
    for (InjectionTarget<?> target : targets) {
      for (InjectionPoint point : of(target, each -> asksForSupervised(each.getType()))) {
        try {
          container.validate(point);
        } catch (RuntimeException invalid) {
          if (!isStub(point, container, supervisedBeans)) {
            problems.accept(invalid);
          }
        }
      }
    }
  }

  /**
   * With isolated archives, the extension's BeanManager may not see the application's beans, so the known supervised beans are matched
   * directly.
   */
  private static boolean isStub(
      InjectionPoint point, BeanManager container, Collection<Bean<?>> supervisedBeans) {
    Set<Bean<?>> seen =
        container.getBeans(point.getType(), point.getQualifiers().toArray(Annotation[]::new));
    try {
      return seen.isEmpty()
          ? supervisedBeans.stream()
              .anyMatch(bean -> bean.getTypes().contains(point.getType())
                  && bean.getQualifiers().containsAll(point.getQualifiers()))
          : supervisedBeans.contains(container.resolve(seen));
    } catch (AmbiguousResolutionException several) {
      return false;
    }
  }

  private static Set<InjectionPoint> of(
      InjectionTarget<?> target, Predicate<InjectionPoint> which) {
    return target.getInjectionPoints().stream().filter(which).collect(Collectors.toSet());
  }

  private boolean asksForSupervised(Type asked) {
    return Reflection.raw(asked) instanceof Class<?> type
        && type != Object.class
        && supervised.stream().anyMatch(type::isAssignableFrom);
  }
}
