package io.supervised.cdi.definition;

import io.supervised.Every;
import io.supervised.engine.base.stub.AnnotatedMethods;
import io.supervised.engine.child.bean.TimerRules;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;

/** Maps {@link Every}. */
final class EveryMapper implements ScheduleMapper {

  @Override
  public void map(Class<?> bean, Schedules schedules) {
    for (Method method : AnnotatedMethods.of(bean, Every.class)) {
      String written = method.getAnnotation(Every.class).value();
      schedules.resolve(method, written).ifPresent(text -> {
        Optional<Duration> period = TimerRules.parsePeriod(text);
        if (period.isPresent()) {
          add(method, period.get(), schedules);
        } else if (TimerRules.hasPlaceholder(written)) { // TimerRules reports invalid literals
          schedules.reject(
              method,
              "has @Every(" + Schedules.quote(written, text) + "), which is not "
                  + TimerRules.PERIOD_FORM);
        }
      });
    }
  }

  private static void add(Method method, Duration period, Schedules schedules) {
    String written = method.getAnnotation(Every.class).initialDelay();
    schedules.expand(method, "initialDelay", written).ifPresent(text -> {
      Optional<Duration> delay = text.isEmpty() ? Optional.of(period) : TimerRules.parseDelay(text);
      if (delay.isPresent()) {
        schedules.every(method, period, delay.get());
      } else if (TimerRules.hasPlaceholder(written)) {
        schedules.reject(
            method,
            "has the initialDelay " + Schedules.quote(written, text) + ", which is not "
                + TimerRules.DELAY_FORM);
      }
    });
  }
}
