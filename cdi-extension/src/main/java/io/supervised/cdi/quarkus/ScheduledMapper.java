package io.supervised.cdi.quarkus;

import com.cronutils.model.CronType;
import io.quarkus.scheduler.Scheduled;
import io.supervised.Cron;
import io.supervised.cdi.definition.CronTimetable;
import io.supervised.cdi.definition.ScheduleMapper;
import io.supervised.cdi.definition.Schedules;
import io.supervised.cdi.definition.SupervisedAnnotations;
import io.supervised.engine.base.stub.AnnotatedMethods;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.child.bean.TickSchedule;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;

/**
 * Maps {@link Scheduled} of Quarkus to ticks that run once in the cluster. Loaded only if the application has the scheduler.
 *
 * @param started the start of the application, from which delays count
 */
record ScheduledMapper(Config config, Instant started) implements ScheduleMapper {

  static final String ANNOTATION = "io.quarkus.scheduler.Scheduled";

  @Override
  public void map(Class<?> bean, Schedules schedules) {
    if (!config.getOptionalValue("quarkus.scheduler.enabled", Boolean.class).orElse(true)) {
      return;
    }
    for (Method method :
        AnnotatedMethods.named(bean, Set.of(ANNOTATION, Scheduled.Schedules.class.getName()))) {
      for (Scheduled scheduled : method.getAnnotationsByType(Scheduled.class)) {
        List<String> unsupported = unsupported(method, scheduled);
        if (!unsupported.isEmpty()) {
          schedules.reject(
              method,
              "has @Scheduled with " + String.join(" and ", unsupported)
                  + ", which a supervised bean does not support: remove that");
          continue;
        }
        try {
          add(method, scheduled, schedules);
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException invalid) {
          schedules.reject(
              method, "has an invalid @Scheduled (" + invalid.getMessage() + "): correct it");
        }
      }
    }
  }

  private List<String> unsupported(Method method, Scheduled scheduled) {
    Map<String, Boolean> features = Map.of(
        "a parameter",
        method.getParameterCount() > 0,
        "a return value",
        method.getReturnType() != void.class,
        "the modifier static",
        Modifier.isStatic(method.getModifiers()),
        "a declaration in a superclass",
        SupervisedAnnotations.of(new ReflectedType<>(method.getDeclaringClass()))
            .isEmpty(),
        "skipExecutionIf",
        !Set.of(Scheduled.Never.class, Scheduled.ApplicationNotRunning.class)
            .contains(scheduled.skipExecutionIf()),
        "executeWith",
        !scheduled.executeWith().equals(Scheduled.AUTO),
        "executionMaxDelay",
        !scheduled.executionMaxDelay().isEmpty(),
        "quarkus.scheduler.start-mode=halted",
        setting("start-mode", "normal").equals("HALTED"));
    return features.entrySet().stream()
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private void add(Method method, Scheduled scheduled, Schedules schedules) {
    // Quarkus accepts {key} for ${key}.
    Function<String, Optional<String>> resolve =
        text -> schedules.resolve(method, text.strip().startsWith("{") ? "$" + text.strip() : text);
    Optional<String> cron = resolve.apply(scheduled.cron());
    boolean periodic = cron.filter(String::isEmpty).isPresent();
    Optional<String> expression = periodic ? resolve.apply(scheduled.every()) : cron;
    Optional<String> zone =
        resolve.apply(scheduled.timeZone().replace(Scheduled.DEFAULT_TIMEZONE, ""));
    Optional<String> delayed = resolve.apply(scheduled.delayed());
    if (expression.isEmpty() || zone.isEmpty() || delayed.isEmpty()) {
      return;
    }
    TickSchedule times = periodic ? every(expression.get()) : cron(expression.get(), zone.get());
    Duration delay = scheduled.delay() > 0 || delayed.get().isEmpty()
        ? Duration.of(scheduled.delay(), scheduled.delayUnit().toChronoUnit())
        : duration(delayed.get());
    Instant earliest = delay.isZero() ? Instant.MIN : started.plus(delay);
    schedules.at(
        method,
        after -> times.next(after).map(tick -> tick.isBefore(earliest) ? earliest : tick),
        Cron.Missed.RUN_ONCE,
        expression.get() + " " + zone.get());
  }

  /** Ticks are multiples of the period since the epoch, so that a failover neither postpones nor repeats one. */
  private static TickSchedule every(String period) {
    long millis = duration(period).toMillis();
    if (millis < 1) {
      throw new IllegalArgumentException("every = \"" + period + "\" is below 1 ms");
    }
    return after -> Optional.of(Instant.ofEpochMilli((after.toEpochMilli() / millis + 1) * millis));
  }

  private TickSchedule cron(String expression, String zone) {
    TickSchedule times = CronTimetable.of(
        expression,
        CronType.valueOf(setting("cron-type", "quartz")),
        zone.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(zone));
    if (times.next(Instant.EPOCH).isEmpty()) {
      throw new IllegalArgumentException("cron = \"" + expression + "\" matches no date");
    }
    return times;
  }

  private static Duration duration(String text) {
    try {
      return Durations.parse(text.matches("\\d+") ? text + "s" : text.toLowerCase(Locale.ROOT));
    } catch (DateTimeParseException invalid) {
      throw new IllegalArgumentException("\"" + text + "\" is not a duration such as 10s", invalid);
    }
  }

  private String setting(String name, String fallback) {
    return config
        .getOptionalValue("quarkus.scheduler." + name, String.class)
        .orElse(fallback)
        .strip()
        .toUpperCase(Locale.ROOT);
  }
}
