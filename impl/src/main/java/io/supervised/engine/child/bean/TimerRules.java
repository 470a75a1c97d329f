package io.supervised.engine.child.bean;

import io.supervised.Cron;
import io.supervised.Every;
import io.supervised.engine.base.stub.AnnotatedMethods;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.child.log.ChildLog;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates scheduled methods, delays and periods. */
public final class TimerRules {

  /** The valid periods, for messages. */
  public static final String PERIOD_FORM = "a duration from 1ms to 365d, such as 10s or PT10S";

  /** The valid initial delays, for messages. */
  public static final String DELAY_FORM = "a duration from 0s to 365d, such as 0s or PT10S";

  private static final Duration MIN_PERIOD = Duration.ofMillis(1);
  private static final Duration MAX_DURATION = Duration.ofDays(365);

  private TimerRules() {}

  /**
   * Returns the definition errors in the {@link Every} and {@link Cron} methods of a bean, one sentence each; empty if
   * there are none.
   */
  public static List<String> definitionErrors(Class<?> bean) {
    List<String> definitionErrors = new ArrayList<>();
    AnnotatedMethods.of(bean, Cron.class)
        .forEach(method -> AnnotatedMethods.checkCallback(method, Cron.class, definitionErrors));
    for (Method method : AnnotatedMethods.of(bean, Every.class)) {
      String name = "its method " + method.getName() + "()";
      AnnotatedMethods.checkCallback(method, Every.class, definitionErrors);
      String period = method.getAnnotation(Every.class).value();
      if (!hasPlaceholder(period) && !isOff(period) && parsePeriod(period).isEmpty()) {
        definitionErrors.add(name + " has @Every(\"" + period + "\"), which is not " + PERIOD_FORM);
      }
      String delay = method.getAnnotation(Every.class).initialDelay();
      if (!delay.isEmpty() && !hasPlaceholder(delay) && parseDelay(delay).isEmpty()) {
        definitionErrors.add(
            name + " has the initialDelay \"" + delay + "\", which is not " + DELAY_FORM);
      }
    }
    return definitionErrors;
  }

  /** Whether an annotation value refers to the configuration, which only the container integration can read. */
  public static boolean hasPlaceholder(String text) {
    return text.contains("${");
  }

  /** Whether a value switches its schedule off. */
  public static boolean isOff(String text) {
    return text.equalsIgnoreCase("off") || text.equalsIgnoreCase("disabled");
  }

  /** Empty unless the text is a valid period. */
  public static Optional<Duration> parsePeriod(String text) {
    return Durations.tryParse(text).filter(TimerRules::isPeriod);
  }

  /** Empty unless the text is a valid initial delay. */
  public static Optional<Duration> parseDelay(String text) {
    return Durations.tryParse(text).filter(delay -> delay.isZero() || isPeriod(delay));
  }

  private static boolean isPeriod(Duration period) {
    return period.compareTo(MIN_PERIOD) >= 0 && period.compareTo(MAX_DURATION) <= 0;
  }

  public static Duration delay(@Nullable Duration delay) {
    if (delay == null || delay.compareTo(MAX_DURATION) > 0) {
      throw ChildLog.LOG.invalidDelay(delay, MAX_DURATION);
    }
    return delay;
  }

  public static Duration period(@Nullable Duration period) {
    if (period == null || !isPeriod(period)) {
      throw ChildLog.LOG.invalidPeriod(period, MIN_PERIOD, MAX_DURATION);
    }
    return period;
  }
}
