package io.supervised.engine.bean;

import io.supervised.Cron;
import io.supervised.Every;
import io.supervised.engine.log.ChildLog;
import io.supervised.engine.stub.AnnotatedMethods;
import io.supervised.engine.text.Durations;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What can run by the clock, and when. */
public final class TimerRules {

  private static final Duration SHORTEST = Duration.ofMillis(1);
  private static final Duration LONGEST = Duration.ofDays(365);

  private TimerRules() {}

  /** The reasons why the {@link Every} and {@link Cron} of a bean's methods can't hold, each as a sentence; empty if there is none. */
  public static List<String> objections(Class<?> bean) {
    List<String> objections = new ArrayList<>();
    AnnotatedMethods.of(bean, Cron.class)
        .forEach(method -> AnnotatedMethods.checkCallback(method, Cron.class, objections));
    for (Method method : AnnotatedMethods.of(bean, Every.class)) {
      String name = nameOf(method);
      AnnotatedMethods.checkCallback(method, Every.class, objections);
      String period = method.getAnnotation(Every.class).value();
      if (!isPeriod(period)) {
        objections.add(name + " has @Every(\"" + period
            + "\"), which is not a duration from PT0.001S to 365 days, for instance 10s or PT10S");
      }
    }
    return objections;
  }

  private static String nameOf(Method method) {
    return "its method " + method.getName() + "()";
  }

  private static boolean isPeriod(String text) {
    try {
      return isPeriod(Durations.parse(text));
    } catch (DateTimeParseException notADuration) {
      return false;
    }
  }

  private static boolean isPeriod(Duration period) {
    return period.compareTo(SHORTEST) >= 0 && period.compareTo(LONGEST) <= 0;
  }

  public static Duration delay(@Nullable Duration delay) {
    if (delay == null || delay.compareTo(LONGEST) > 0) {
      throw ChildLog.LOG.noDelay(delay, LONGEST);
    }
    return delay;
  }

  public static Duration period(@Nullable Duration period) {
    if (period == null || !isPeriod(period)) {
      throw ChildLog.LOG.noPeriod(period, SHORTEST, LONGEST);
    }
    return period;
  }

  public static Runnable task(@Nullable Runnable task) {
    if (task == null) {
      throw ChildLog.LOG.noTask();
    }
    return task;
  }
}
