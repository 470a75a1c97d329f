package io.supervised.cdi.definition;

import io.supervised.Cron;
import io.supervised.Every;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.base.stub.AnnotatedMethods;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.bean.TickSchedule;
import io.supervised.engine.child.bean.TimedMethod;
import io.supervised.engine.child.bean.TimerRules;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Collects the scheduled methods of one bean from all {@link ScheduleMapper}s. */
public final class Schedules {

  /** Annotations of Jakarta Concurrency are recognized by name, because version 3.0 lacks this one. */
  private static final String CONCURRENCY_SCHEDULE = "jakarta.enterprise.concurrent.Schedule";

  private final Placeholders placeholders;
  private final Consumer<String> errors;
  private final List<String> hazards = new ArrayList<>();
  private final List<TimedMethod> timers = new ArrayList<>();
  private final Map<Method, CronMethod> crons = new LinkedHashMap<>();

  private Schedules(Function<String, Optional<String>> config, Consumer<String> errors) {
    this.placeholders = new Placeholders(config);
    this.errors = errors;
  }

  /**
   * Reads the schedules of a bean. An invalid schedule is reported to {@code errors} and omitted.
   *
   * @param config looks up the keys in placeholders
   * @param additional mappers for the container's own annotations
   */
  public static Schedules of(
      Class<?> bean,
      Function<String, Optional<String>> config,
      List<ScheduleMapper> additional,
      Consumer<String> errors) {
    Schedules schedules = new Schedules(config, errors);
    Stream.concat(
            Stream.of(new EveryMapper(), new CronMapper(), new EjbScheduleMapper()),
            additional.stream())
        .forEach(mapper -> mapper.map(bean, schedules));
    AnnotatedMethods.named(bean, Set.of(CONCURRENCY_SCHEDULE))
        .forEach(
            method -> schedules.ignore(
                method,
                "has @Schedule of Jakarta Concurrency, which a container runs on every node: use @Cron or jakarta.ejb.Schedule"));
    return schedules;
  }

  /** Expands the placeholders in an annotation value. Empty if the schedule is switched off, or was rejected. */
  public Optional<String> resolve(Method method, String text) {
    Optional<String> value = expand(method, "schedule", text);
    if (value.filter(TimerRules::isOff).isEmpty()) {
      return value;
    }
    DefinitionLog.LOG.scheduleOff(method.getDeclaringClass().getName(), method.getName(), text);
    return Optional.empty();
  }

  /** Expands the placeholders in the named value of an annotation. Empty if it was rejected. */
  Optional<String> expand(Method method, String member, String text) {
    try {
      return Optional.of(placeholders.expand(text).strip());
    } catch (IllegalArgumentException unresolved) {
      reject(method, "has the " + member + " \"" + text + "\", but " + unresolved.getMessage());
      return Optional.empty();
    }
  }

  /** Runs a method with a fixed delay. */
  void every(Method method, Duration period, Duration initialDelay) {
    method.setAccessible(true);
    timers.add(new TimedMethod(method, period, initialDelay));
  }

  /**
   * Runs a method at the given times. Schedules of one method are merged, because the cluster records one last tick per method.
   *
   * @param expression identifies the schedule, so that a change is detected
   */
  public void at(Method method, TickSchedule times, Cron.Missed missed, String expression) {
    method.setAccessible(true);
    CronMethod other = crons.get(method);
    if (other == null) {
      crons.put(method, new CronMethod(method, times, missed, expression));
    } else if (other.missed() == missed) {
      TickSchedule both =
          after -> Stream.concat(other.schedule().next(after).stream(), times.next(after).stream())
              .min(Comparator.naturalOrder());
      crons.put(
          method, new CronMethod(method, both, missed, other.expression() + "; " + expression));
    } else {
      ignore(
          method,
          "has schedules that treat missed runs differently: give each a method of its own");
    }
  }

  /** Reports a deployment error. {@code why} continues a sentence whose subject is the method. */
  public void reject(Method method, String why) {
    errors.accept("its method " + method.getName() + "() " + why);
  }

  /** Records a standard schedule that cannot be mapped.  */
  void ignore(Method method, String why) {
    String message = notRun(method, why);
    if (method.isAnnotationPresent(Every.class) || method.isAnnotationPresent(Cron.class)) {
      DefinitionLog.LOG.warn(message); // the method already has the replacement
    } else if (!Hazards.accepts(method, message)) {
      hazards.add(message);
    }
  }

  /** Such a schedule would not run in an EJB either, so it is no hazard. */
  static void logNeverDue(Method method, String why) {
    DefinitionLog.LOG.warn(notRun(method, why));
  }

  private static String notRun(Method method, String why) {
    return DefinitionLog.LOG.scheduleIgnored(
        method.getDeclaringClass().getName(), method.getName(), why);
  }

  /** One message for each schedule whose runs are lost. */
  public List<String> hazards() {
    return List.copyOf(hazards);
  }

  /** Quotes a value for a message, with the placeholder that it came from. */
  static String quote(String written, String resolved) {
    return "\"" + written + (written.equals(resolved) ? "" : "\" = \"" + resolved) + "\"";
  }

  /** Replaces the schedules of a bean, and the time limits of its background work. */
  public SupervisedBean applyTo(SupervisedBean bean) {
    List<CronMethod> cronMethods = List.copyOf(crons.values());
    AnnotatedTimeLimits limits = new AnnotatedTimeLimits(placeholders, errors);
    return bean.withSchedules(timers, cronMethods, limits.of(bean.type(), timers, cronMethods));
  }
}
