package io.supervised.engine.call;

import io.supervised.Deadline;
import io.supervised.OneWay;
import io.supervised.Receive;
import io.supervised.Undeliverable;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.child.bean.TimerRules;
import io.supervised.engine.child.entity.CreatingMethods;
import io.supervised.engine.child.ledger.DeliveryRules;
import io.supervised.engine.child.ledger.Receivers;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Validates the call and timer annotations of a bean and its supertypes. */
public final class CallRules {

  private CallRules() {}

  /**
   * Rejects beans that have {@link #definitionErrors}, or violate the rules of a feature.
   *
   * @throws io.supervised.StartupException for the first invalid bean
   */
  public static void check(List<Class<?>> beans, Function<Class<?>, List<String>> featureRules) {
    for (Class<?> bean : beans) {
      List<String> errors = new ArrayList<>(definitionErrors(bean));
      errors.addAll(featureRules.apply(bean));
      if (!errors.isEmpty()) {
        throw CallLog.LOG.invalidBean(bean.getTypeName(), String.join("; ", errors));
      }
    }
  }

  /** Returns the definition errors in the annotations of a bean, one sentence each; empty if there are none. */
  public static List<String> definitionErrors(Class<?> bean) {
    List<String> errors = new ArrayList<>();
    for (Class<?> type : Declarations.typesOf(bean)) {
      String kind = type.isInterface() ? "its interface " : "its class ";
      checkDeadline(type, kind + type.getSimpleName(), errors);
      for (Method method : type.getDeclaredMethods()) {
        if (!method.isBridge()) {
          String holder = type.isInterface() ? " of " + type.getSimpleName() : "";
          checkMethod(bean, method, "its method " + method.getName() + "()" + holder, errors);
        }
      }
    }
    errors.addAll(TimerRules.definitionErrors(bean));
    errors.addAll(CreatingMethods.definitionErrors(bean));
    var _ = DeliveryRules.of(bean, errors::add);
    checkHandlers(bean, Receive.class, Receivers::of, errors);
    checkHandlers(bean, Undeliverable.class, Receivers::ofUndeliverable, errors);
    return List.copyOf(errors);
  }

  private static void checkHandlers(
      Class<?> bean,
      Class<? extends Annotation> annotation,
      Function<Class<?>, Receivers> handlers,
      List<String> errors) {
    if (Declarations.annotationsIn(bean).anyMatch(annotation::isInstance)) {
      for (Class<?> message : handlers.apply(bean).duplicates()) {
        errors.add("it has several @" + annotation.getSimpleName() + " methods for "
            + message.getSimpleName() + ": keep one of them");
      }
    }
  }

  private static void checkMethod(Class<?> bean, Method method, String name, List<String> errors) {
    checkDeadline(method, name, errors);
    if (!KeyParameters.areValid(bean, method)) {
      errors.add(
          name + " has @IdempotencyKey: put it on one parameter of type String, UUID, long or int");
    }
    if (KeyParameters.isAmbiguous(bean, method)) {
      errors.add(name + " has @IdempotencyKey on another parameter than a second"
          + " interface: annotate the right parameter in the class");
    }
    int modifiers = method.getModifiers();
    if (method.isAnnotationPresent(Receive.class)
        && (Modifier.isPrivate(modifiers)
            || Modifier.isStatic(modifiers)
            || method.getParameterCount() != 1)) {
      errors.add(
          name + " has @Receive: it must be a non-private instance method with one parameter");
    }
    if (method.isAnnotationPresent(Undeliverable.class)
        && (Modifier.isPrivate(modifiers)
            || Modifier.isStatic(modifiers)
            || method.getReturnType() != void.class
            || method.getParameterCount() != 2
            || method.getParameterTypes()[1] != Throwable.class)) {
      errors.add(name + " has @Undeliverable: it must be a non-private instance method of the"
          + " form void method(M message, Throwable cause)");
    }
    if (method.isAnnotationPresent(OneWay.class) && method.getReturnType() != void.class) {
      errors.add(name + " has @OneWay and returns a result: return void, or remove @OneWay");
    }
  }

  private static void checkDeadline(AnnotatedElement element, String name, List<String> errors) {
    Deadline deadline = element.getAnnotation(Deadline.class);
    if (deadline != null && duration(deadline).isEmpty()) {
      errors.add(name + " has the deadline '" + deadline.value()
          + "', which is not a positive duration, such as 30s or PT30S");
    }
  }

  /** Parses a deadline; empty unless it is a positive duration. */
  static Optional<Duration> duration(Deadline deadline) {
    return Durations.tryParse(deadline.value()).filter(time -> time.compareTo(Duration.ZERO) > 0);
  }
}
