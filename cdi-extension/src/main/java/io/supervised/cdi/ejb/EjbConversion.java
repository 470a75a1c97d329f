package io.supervised.cdi.ejb;

import io.supervised.OneWay;
import io.supervised.cdi.hazard.CreatedExceptions;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.child.bean.BeanPolicy;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Interceptor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports the edits that remain to turn an EJB into a supervised bean. No edit is applied automatically, because that would change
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
                    : "return the value itself, and call the method with Child.callAsync"),
            true));
  }

  /**
   * The objection to a class that is still an EJB, with all of its edits; empty for other classes.
   *
   * @param unusableSchedules one message for each schedule that would not run
   */
  public Optional<String> objection(List<String> unusableSchedules) {
    return bean.kind().map(kind -> {
      if (kind.equals("MessageDriven")) {
        return "is also a @MessageDriven EJB, but a server delivers no messages to a child: remove @Supervised, and move the work to a supervised bean with @Transactional and @Keep, which this one injects";
      }
      List<String> lines = new ArrayList<>(implicitServices());
      lines.add(replacementOf(kind));
      lines.addAll(Edit.lines(edits.stream()));
      lines.addAll(unusableSchedules);
      lines.add("in its callers, replace @EJB and JNDI lookups with @Inject");
      return "is also a @" + kind
          + " EJB, but cannot be both. Make these edits, which the page 'Convert an EJB' explains:"
          + list(lines);
    });
  }

  /** The edits for what an EJB gets without asking. */
  private List<String> implicitServices() {
    List<String> lines = new ArrayList<>();
    lines.add(
        new TransactionEdits(bean).needsClassAnnotation()
            ? "put @Transactional on the class, or its methods lose their transaction; they never join that of the caller"
            : "add no @Transactional, and inject the UserTransaction into a field");
    List<String> fields = bean.unkeptFields().map(Field::getName).toList();
    lines.add(
        fields.isEmpty()
            ? "no further field needs @Keep"
            : "put @Keep on those of the fields " + fields
                + " that must survive a restart, and make them non-final");
    return lines;
  }

  private static String replacementOf(String kind) {
    return switch (kind) {
      case "Stateless" ->
        "remove @Stateless if one instance may serve the whole cluster, one call at a time; otherwise remove only @Supervised";
      case "Stateful" ->
        "remove @Stateful, and use @SupervisedEntity with one id for each client, or all clients share one instance";
      default -> "remove @" + kind;
    };
  }

  /** The message for the edits without which the bean can give a wrong result. */
  public Optional<String> hazard() {
    return message(Edit::unsafe, EjbLog.LOG::unsafe);
  }

  /** Logs the other edits in one warning. */
  public void warn() {
    message(edit -> !edit.unsafe(), EjbLog.LOG::ignored).ifPresent(EjbLog.LOG::warn);
  }

  private Optional<String> message(Predicate<Edit> wanted, BinaryOperator<String> format) {
    String name = bean.type().getName();
    List<String> lines = Edit.lines(edits.stream()
        .filter(wanted)
        .filter(edit -> !isAccepted(edit, format.apply(name, edit.advice()))));
    return lines.isEmpty() ? Optional.empty() : Optional.of(format.apply(name, list(lines)));
  }

  /** A constructor stands for the whole bean, whose supertypes and interceptors may be shared with EJBs. */
  private boolean isAccepted(Edit edit, String message) {
    return (edit.place() instanceof Method method && Hazards.accepts(method, message))
        || Hazards.accepts(bean.type(), message);
  }

  private static String list(List<String> lines) {
    return lines.stream().map(line -> "\n    * " + line).collect(Collectors.joining());
  }
}
