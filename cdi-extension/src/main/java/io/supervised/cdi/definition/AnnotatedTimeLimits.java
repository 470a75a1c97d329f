package io.supervised.cdi.definition;

import io.supervised.TimeLimit;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.TimeLimits;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.bean.TimerRules;
import io.supervised.engine.child.ledger.Receivers;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the {@link TimeLimit} annotations of a bean, and reports each invalid one to {@code errors}. */
record AnnotatedTimeLimits(Placeholders placeholders, Consumer<String> errors) {

  /** The annotations that make a method background work, also if its schedule is switched off. Some belong to optional APIs. */
  private static final Set<String> BACKGROUND_WORK = Set.of(
      "io.supervised.Every",
      "io.supervised.Cron",
      "io.supervised.Receive",
      "io.supervised.Undeliverable",
      "jakarta.ejb.Schedule",
      "jakarta.ejb.Schedules",
      "io.quarkus.scheduler.Scheduled",
      "io.quarkus.scheduler.Scheduled$Schedules");

  /** The limits of a bean whose schedules are complete. */
  TimeLimits of(Class<?> type, List<TimedMethod> timers, List<CronMethod> crons) {
    if (Declarations.annotationsIn(type).noneMatch(TimeLimit.class::isInstance)) {
      return TimeLimits.NONE;
    }
    Map<Method, Optional<Duration>> declared = declaredOnMethods(type);
    Optional<Duration> ofBean = Declarations.typesOf(type).stream()
        .flatMap(each -> Stream.ofNullable(each.getDeclaredAnnotation(TimeLimit.class)))
        .findFirst()
        .flatMap(limit -> parse("it", limit));
    Map<Method, Duration> limits = new HashMap<>();
    for (Method work : backgroundWork(type, timers, crons)) {
      Declarations.of(type, work).methods().stream()
          .flatMap(each -> Stream.ofNullable(declared.get(each)))
          .findFirst()
          .orElse(ofBean)
          .ifPresent(limit -> limits.put(work, limit));
    }
    return new TimeLimits(limits, ofBean.orElse(null));
  }

  private static List<Method> backgroundWork(
      Class<?> type, List<TimedMethod> timers, List<CronMethod> crons) {
    return Stream.of(
            timers.stream().map(TimedMethod::method),
            crons.stream().map(CronMethod::method),
            Receivers.of(type).methods().stream(),
            Receivers.ofUndeliverable(type).methods().stream())
        .flatMap(methods -> methods)
        .toList();
  }

  /** The limit of each annotated method; empty if it is switched off or invalid. */
  private Map<Method, Optional<Duration>> declaredOnMethods(Class<?> type) {
    Map<Method, Optional<Duration>> declared = new HashMap<>();
    for (Class<?> each : Declarations.typesOf(type)) {
      for (Method method : each.getDeclaredMethods()) {
        TimeLimit limit = method.getAnnotation(TimeLimit.class);
        if (limit != null && !method.isBridge()) {
          String subject = "its method " + method.getName() + "()";
          if (!isBackgroundWork(type, method)) {
            errors.accept(
                subject
                    + " has @TimeLimit, but is neither scheduled nor a message handler: remove the annotation, or limit calls with @Deadline");
          }
          declared.put(method, parse(subject, limit));
        }
      }
    }
    return declared;
  }

  private static boolean isBackgroundWork(Class<?> type, Method method) {
    return Stream.concat(Stream.of(method), Declarations.of(type, method).methods().stream())
        .flatMap(each -> Stream.of(each.getAnnotations()))
        .anyMatch(
            annotation -> BACKGROUND_WORK.contains(annotation.annotationType().getName()));
  }

  private Optional<Duration> parse(String subject, TimeLimit limit) {
    String text;
    try {
      text = placeholders.expand(limit.value()).strip();
    } catch (IllegalArgumentException unresolved) {
      errors.accept(
          subject + " has @TimeLimit(\"" + limit.value() + "\"), but " + unresolved.getMessage());
      return Optional.empty();
    }
    Optional<Duration> time = TimerRules.parsePeriod(text);
    if (time.isEmpty() && !TimerRules.isOff(text)) {
      errors.accept(subject + " has @TimeLimit(" + Schedules.quote(limit.value(), text)
          + "), which is neither off nor " + TimerRules.PERIOD_FORM);
    }
    return time;
  }
}
