package io.supervised.cdi.transaction;

import io.supervised.engine.base.stub.Declarations;
import jakarta.enterprise.event.Observes;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The method through which the node enters an ordinary bean, for work that it repeats after a failure. */
sealed interface EntryMethod {

  boolean isInvokedBy(InvocationContext invocation);

  /** Whether an exception rolls the transaction of an invocation back, even if JTA would commit it. */
  default boolean rollsBack(InvocationContext invocation, Throwable thrown) {
    return false;
  }

  /** A method by which a library invokes this handler. */
  record OfHandler(Class<?> bean) implements EntryMethod {

    @Override
    public boolean isInvokedBy(InvocationContext invocation) {
      Method method = invocation.getMethod();
      return bean.isInstance(invocation.getTarget())
          && Declarations.handlerMethodsOf(invocation.getTarget().getClass())
              .anyMatch(declared -> declared.getName().equals(method.getName())
                  && declared.getParameterCount() == method.getParameterCount());
    }

    @Override
    public boolean rollsBack(InvocationContext invocation, Throwable thrown) {
      return isInvokedBy(invocation)
          && Stream.<AnnotatedElement>concat(
                  Stream.of(invocation.getMethod()),
                  Stream.<Class<?>>iterate(
                      invocation.getTarget().getClass(), Objects::nonNull, Class::getSuperclass))
              .flatMap(place ->
                  TransactionalBeans.transactionalAmong(List.of(place.getAnnotations())).stream())
              .limit(1)
              .map(Transactional::dontRollbackOn)
              .flatMap(Stream::<Class<?>>of)
              .noneMatch(kept -> kept.isInstance(thrown));
    }
  }

  /** An observer of this bean. */
  record OfObserver(Class<?> bean) implements EntryMethod {

    @Override
    public boolean isInvokedBy(InvocationContext invocation) {
      return bean.isInstance(invocation.getTarget())
          && Stream.of(invocation.getMethod().getParameters())
              .anyMatch(parameter -> parameter.isAnnotationPresent(Observes.class));
    }
  }
}
