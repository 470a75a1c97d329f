package io.supervised.cdi.definition;

import io.supervised.engine.base.stub.AsyncTypes;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.codec.adapter.AdapterDefinition;
import io.supervised.spi.Handler;
import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Finds the reasons why a bean cannot work as a {@link Handler}. It names annotations, because a container may lack their APIs. */
final class HandlerCheck {

  static final String STATELESS = "jakarta.ejb.Stateless";

  private static final Set<String> SESSION_BEANS =
      Set.of(STATELESS, "jakarta.ejb.Stateful", "jakarta.ejb.Singleton");
  private static final Set<String> RESTRICTING =
      Set.of("jakarta.annotation.security.RolesAllowed", "jakarta.annotation.security.DenyAll");
  private static final Set<String> ASYNCHRONOUS_SESSION_BEAN = Set.of("jakarta.ejb.Asynchronous");
  private static final String PERMIT_ALL = "jakarta.annotation.security.PermitAll";

  private final Class<?> type;
  private final Bean<?> bean;
  private final List<String> problems = new ArrayList<>();

  private HandlerCheck(Class<?> type, Bean<?> bean) {
    this.type = type;
    this.bean = bean;
  }

  static List<String> problems(Class<?> type, Bean<?> bean) {
    HandlerCheck check = new HandlerCheck(type, bean);
    check.checkScope();
    Declarations.handlerMethodsOf(type).forEach(check::checkMethod);
    return check.problems;
  }

  /** The passivating scopes are those of a session, a conversation, a view, a flow and a transaction. */
  private void checkScope() {
    NormalScope scope = bean.getScope().getAnnotation(NormalScope.class);
    if (scope != null && scope.passivating()) {
      problems.add(HandlerLog.LOG.inactiveScope(type.getName(), bean.getScope().getSimpleName()));
    }
  }

  private void checkMethod(Method declared) {
    Method method = Declarations.of(type, declared).methods().get(0);
    Stream.of(Declarations.returnType(type, declared), method.getReturnType())
        .filter(HandlerCheck::isLater)
        .findFirst()
        .ifPresent(result -> problems.add(
            HandlerLog.LOG.asynchronousResult(type.getName(), result.getName(), method.getName())));
    refuseAsynchronous(AsynchronousMethods.ANNOTATIONS, method, type);
    if (annotationOf(SESSION_BEANS, type).isPresent()) {
      checkBusinessMethod(declared.getDeclaringClass(), method);
    }
  }

  private static boolean isLater(Class<?> result) {
    return AsyncTypes.isAsync(result)
        || Future.class.isAssignableFrom(result)
        || Flow.Publisher.class.isAssignableFrom(result);
  }

  /** An annotation of a session bean's class applies to the methods that this class declares. */
  private void checkBusinessMethod(Class<?> handler, Method method) {
    Class<?> owner = method.getDeclaringClass();
    refuseAsynchronous(ASYNCHRONOUS_SESSION_BEAN, method, owner);
    if (bean.getTypes().stream()
        .map(AdapterDefinition::erasure)
        .noneMatch(handler::isAssignableFrom)) {
      problems.add(HandlerLog.LOG.noLocalView(type.getName(), method.getName()));
    }
    if (annotationOf(Set.of(PERMIT_ALL), method).isEmpty()) {
      annotationOf(RESTRICTING, method, owner)
          .ifPresent(
              name -> problems.add(HandlerLog.LOG.restrictedSessionBean(type.getName(), name)));
    }
  }

  private void refuseAsynchronous(Set<String> annotations, Method method, Class<?> owner) {
    annotationOf(annotations, method, owner)
        .ifPresent(name -> problems.add(
            HandlerLog.LOG.asynchronousMethod(type.getName(), name, method.getName())));
  }

  static Optional<String> annotationOf(Set<String> names, AnnotatedElement... places) {
    return Stream.of(places)
        .flatMap(place -> Stream.of(place.getAnnotations()))
        .map(Annotation::annotationType)
        .map(Class::getName)
        .filter(names::contains)
        .findFirst();
  }
}
