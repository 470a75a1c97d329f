package io.supervised.cdi.ejb;

import io.supervised.cdi.hazard.ApplicationClasses;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Interceptor;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.AroundTimeout;
import jakarta.interceptor.ExcludeClassInterceptors;
import jakarta.interceptor.Interceptors;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Finds what the interceptors of a bean expect from an EJB container. */
record InterceptorEdits(BeanClass bean, Collection<Interceptor<?>> enabled, BeanManager container) {

  /** The interceptors of libraries often serve both EJBs and other beans, so only those of the application count. */
  Stream<Edit> edits() {
    ApplicationClasses application = ApplicationClasses.of(List.of(bean.type()));
    return bean.methods()
        .flatMap(method -> interceptorsOf(method, application)
            .flatMap(interceptor -> Stream.concat(
                BeanClass.isTimer(method) ? aroundTimeout(interceptor) : Stream.empty(),
                interceptor == bean.type()
                    ? Stream.empty()
                    : new DeclarationEdits(interceptor).edits())));
  }

  private static Stream<Edit> aroundTimeout(Class<?> interceptor) {
    return BeanClass.methodsOf(interceptor).stream()
        .filter(method -> method.isAnnotationPresent(AroundTimeout.class)
            && !method.isAnnotationPresent(AroundInvoke.class))
        .map(
            method -> new Edit(
                method,
                "@AroundTimeout is ignored, because a timer is an ordinary call; use @AroundInvoke in an interceptor of the timer's method"));
  }

  /** The bean class is among them, because it can have interceptor methods too. */
  private Stream<Class<?>> interceptorsOf(Method method, ApplicationClasses application) {
    List<Annotation> present = bean.annotationsFor(method);
    Stream<Class<?>> bound = enabled.stream()
        .filter(interceptor -> !interceptor.getInterceptorBindings().isEmpty()
            && interceptor.getInterceptorBindings().stream()
                .allMatch(binding -> isAmong(binding, present)))
        .<Class<?>>map(Interceptor::getBeanClass)
        .filter(application::contains);
    return Stream.concat(Stream.of(bean.type()), Stream.concat(listedFor(method), bound));
  }

  private boolean isAmong(Annotation binding, List<Annotation> present) {
    return present.stream()
        .anyMatch(each -> each.annotationType() == binding.annotationType()
            && container.areInterceptorBindingsEquivalent(each, binding));
  }

  private Stream<Class<?>> listedFor(Method method) {
    Stream<AnnotatedElement> places = method.isAnnotationPresent(ExcludeClassInterceptors.class)
        ? Stream.of(method)
        : Stream.of(bean.type(), method);
    return places
        .flatMap(place -> Stream.ofNullable(place.getAnnotation(Interceptors.class)))
        .flatMap(listed -> Stream.<Class<?>>of(listed.value()));
  }
}
