package io.supervised.cdi.ejb;

import io.supervised.OneWay;
import io.supervised.cdi.hazard.CreatedExceptions;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.child.bean.BeanPolicy;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Interceptor;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Finds the edits that remain to turn an EJB into a supervised bean. No edit is applied automatically, because that would change
 * the results of beans that already deploy.
 */
public final class EjbConversion {

  private final BeanClass bean;
  private final List<Edit> edits;

  /** Inspects a supervised class. {@code interceptors} are all enabled ones. */
  public EjbConversion(
      AnnotatedType<?> type,
      BeanPolicy policy,
      CreatedExceptions exceptions,
      Collection<Interceptor<?>> interceptors,
      BeanManager container) {
    bean = new BeanClass(type);
    edits = Stream.of(
            new TransactionEdits(bean).edits(),
            new ExceptionEdits(bean, policy, exceptions).edits(),
            asynchronous(bean),
            new DeclarationEdits(bean.type()).edits(),
            new InterceptorEdits(bean, interceptors, container).edits())
        .flatMap(found -> found)
        .toList();
  }

  private static Stream<Edit> asynchronous(BeanClass bean) {
    return bean.businessMethods()
        .filter(method -> EjbApi.onMethodOrClass(method, "Asynchronous").isPresent()
            && !BeanClass.isTimer(method))
        .filter(method ->
            Declarations.of(bean.type(), method).onMethod(OneWay.class).isEmpty()
                && !CompletionStage.class.isAssignableFrom(method.getReturnType()))
        .map(method -> new Edit(
            method,
            "the caller waits, and gets the exceptions, despite @Asynchronous; "
                + (method.getReturnType() == void.class
                    ? "use @OneWay"
                    : "return the value itself, and call the method with Child.callAsync")));
  }

  /** The objection to a class that is still an EJB; empty for other classes. */
  public static Optional<String> objection(AnnotatedType<?> type) {
    return EjbApi.KINDS.stream()
        .filter(kind ->
            type.getAnnotations().stream().anyMatch(each -> EjbApi.is(each.annotationType(), kind)))
        .findFirst()
        .map(kind -> "is also a @" + kind + " EJB, but cannot be both: "
            + (kind.equals("MessageDriven")
                ? "remove @Supervised, and move the work to a supervised bean that this one injects"
                : "replace @" + kind
                    + " with @Transactional, or its methods lose their transaction, and put @Keep on the fields that must survive")
            + ". The page 'Convert an EJB' has all steps");
  }

  /** The message that lists the edits, if there are any. */
  public Optional<String> refusal() {
    String name = bean.type().getName();
    List<String> lines = Edit.lines(edits.stream()
        .filter(edit -> !isAccepted(edit, EjbLog.LOG.unsafe(name, edit.advice()))));
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(EjbLog.LOG.unsafe(name, "\n    * " + String.join("\n    * ", lines)));
  }

  /** A constructor stands for the whole bean, whose supertypes and interceptors may be shared with EJBs. */
  private boolean isAccepted(Edit edit, String message) {
    return (edit.place() instanceof Method method && Hazards.accepts(method, message))
        || Hazards.accepts(bean.type(), message);
  }
}
