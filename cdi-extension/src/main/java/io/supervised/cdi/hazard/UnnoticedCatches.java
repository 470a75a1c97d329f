package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.transaction.UnitBeans;
import io.supervised.engine.child.bean.EntityType;
import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the code that catches the exceptions of a method where no interceptor of ours notices it. Interceptors of
 * {@code beans.xml}, the bean's own, and decorators run inside ours, and those with a very low priority outside.
 */
record UnnoticedCatches(CallGraph graph, Set<Class<?>> beans) {

  /** Checks those methods of a bean that an exception must roll back. */
  Stream<String> of(Class<?> bean, Set<Method> atomic) {
    return beans.stream()
        .filter(other -> other == bean
            || other.isAnnotationPresent(Decorator.class)
            || interceptsLast(other, bean, atomic))
        .flatMap(other -> graph
            .methodsOf(other)
            .flatMap(graph::sitesIn)
            .filter(site -> site.use().caught())
            .filter(site -> other.isAnnotationPresent(Decorator.class)
                ? delegates(site, bean, atomic)
                : proceeds(site)))
        .flatMap(site -> report(site, bean));
  }

  /** Checks the methods that run within some units. The unit of an ordinary bean sees its own failure first. */
  Stream<String> within(Set<Method> units) {
    List<Site> catches = beans.stream()
        .filter(UnnoticedCatches::interceptsFirst)
        .flatMap(graph::methodsOf)
        .flatMap(graph::sitesIn)
        .filter(site -> site.use().caught() && proceeds(site))
        .toList();
    return catches.stream()
        .flatMap(site -> graph.reachableFrom(units).stream()
            .map(Site::in)
            .distinct()
            .filter(called -> called instanceof Method method
                && !beginsBeanUnit(method)
                && isBound(
                    site.in().getDeclaringClass(), method.getDeclaringClass(), Set.of(method)))
            .flatMap(called -> report(site, called.getDeclaringClass())));
  }

  private Stream<String> report(Site catching, Class<?> bean) {
    return graph.unlessAccepted(
        HazardLog.LOG.caughtUnnoticed(CallGraph.describe(catching.in()), bean.getName()),
        catching.in());
  }

  private static boolean beginsBeanUnit(Method method) {
    Class<?> bean = method.getDeclaringClass();
    return EntityType.of(bean).isEmpty() && UnitBeans.beginsUnit(bean, method);
  }

  private static boolean interceptsFirst(Class<?> interceptor) {
    Priority priority = interceptor.getAnnotation(Priority.class);
    return priority != null && priority.value() <= CodeInspection.OUTERMOST_PRIORITY;
  }

  private static boolean interceptsLast(Class<?> interceptor, Class<?> bean, Set<Method> atomic) {
    return !interceptor.isAnnotationPresent(Priority.class) && isBound(interceptor, bean, atomic);
  }

  private static boolean isBound(Class<?> interceptor, Class<?> bean, Set<Method> atomic) {
    return interceptor.isAnnotationPresent(Interceptor.class)
        && Stream.of(interceptor.getAnnotations())
            .map(Annotation::annotationType)
            .filter(kind -> kind.isAnnotationPresent(InterceptorBinding.class))
            .allMatch(kind -> bean.isAnnotationPresent(kind)
                || atomic.stream().anyMatch(method -> method.isAnnotationPresent(kind)));
  }

  private static boolean proceeds(Site site) {
    return site.owner() == InvocationContext.class && site.name().equals("proceed");
  }

  private static boolean delegates(Site site, Class<?> bean, Set<Method> atomic) {
    Class<?> decorated = site.owner();
    return decorated.isAssignableFrom(bean)
        && decorated.isAssignableFrom(site.in().getDeclaringClass())
        && atomic.stream().anyMatch(method -> method.getName().equals(site.name()));
  }
}
