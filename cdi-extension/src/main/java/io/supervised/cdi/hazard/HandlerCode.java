package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.engine.base.stub.MemberUse.Kind;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.Interceptors;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the code that is known to run on the thread of a handler: what it calls, the interceptors of that, and the observers
 * of its events. It omits what only may run, because a refusal must not rest on that.
 */
record HandlerCode(CallGraph graph, Collection<Class<?>> beans, Class<?> handler) {

  /** These methods of the handler, and all that they lead to. */
  Set<Executable> from(List<Executable> entries) {
    return CallGraph.closure(
        entries.stream(),
        method ->
            Stream.concat(interceptorsOf(method), graph.sitesIn(method).flatMap(this::calleesOf)));
  }

  /** Of several implementations, only the handler's own is known to run. */
  private Stream<Executable> calleesOf(Site site) {
    if (site.owner() == Event.class && site.name().equals("fire")) {
      return observersOf(ThreadStarts.eventOf(site));
    }
    List<Executable> callees = graph
        .calleesOf(site)
        .filter(callee -> !Modifier.isAbstract(callee.getModifiers()))
        .distinct()
        .toList();
    if (site.step().kind() != Kind.CALL || callees.size() < 2) {
      return callees.stream();
    }
    boolean own = site.owner().isAssignableFrom(handler)
        && site.in().getDeclaringClass().isAssignableFrom(handler);
    return (own ? graph.target(site, handler) : graph.target(site)).stream();
  }

  /** Omits those with qualifiers. */
  private Stream<Executable> observersOf(Class<?> event) {
    return beans.stream()
        .flatMap(graph::methodsOf)
        .filter(method -> Stream.of(method.getParameters())
            .anyMatch(each -> each.isAnnotationPresent(Observes.class)
                && each.getAnnotations().length == 1
                && each.getType().isAssignableFrom(event)));
  }

  private Stream<Executable> interceptorsOf(Executable method) {
    List<AnnotatedElement> places = List.of(method, method.getDeclaringClass());
    Stream<Class<?>> listed = places.stream()
        .flatMap(place -> Stream.of(place.getAnnotationsByType(Interceptors.class)))
        .flatMap(each -> Stream.<Class<?>>of(each.value()));
    Set<Annotation> bindings =
        places.stream().flatMap(HandlerCode::bindingsOf).collect(Collectors.toSet());
    Stream<Class<?>> bound = bindings.isEmpty()
        ? Stream.empty()
        : beans.stream()
            .filter(bean -> bean.isAnnotationPresent(Interceptor.class)
                && bindingsOf(bean).allMatch(bindings::contains));
    return Stream.concat(listed, bound)
        .flatMap(graph::methodsOf)
        .filter(each -> each.isAnnotationPresent(AroundInvoke.class));
  }

  private static Stream<Annotation> bindingsOf(AnnotatedElement place) {
    return Stream.of(place.getAnnotations())
        .filter(each -> each.annotationType().isAnnotationPresent(InterceptorBinding.class));
  }
}
