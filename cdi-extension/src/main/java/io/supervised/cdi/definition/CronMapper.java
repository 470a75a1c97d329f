package io.supervised.cdi.definition;

import io.supervised.Cron;
import io.supervised.engine.base.stub.AnnotatedMethods;
import io.supervised.engine.child.bean.TickSchedule;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;

/** Maps {@link Cron}. */
final class CronMapper implements ScheduleMapper {

  @Override
  public void map(Class<?> bean, Schedules schedules) {
    for (Method method : AnnotatedMethods.of(bean, Cron.class)) {
      Cron cron = method.getAnnotation(Cron.class);
      schedules
          .resolve(method, cron.value())
          .ifPresent(expression -> schedules
              .resolve(method, cron.zone())
              .ifPresent(zone -> add(method, expression, zone, schedules)));
    }
  }

  private static void add(Method method, String expression, String zone, Schedules schedules) {
    Cron cron = method.getAnnotation(Cron.class);
    String annotation = "has @Cron(" + Schedules.quote(cron.value(), expression) + ")";
    try {
      TickSchedule times =
          CronTimetable.of(expression, zone.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(zone));
      if (times.next(Instant.EPOCH).isEmpty()) {
        schedules.reject(method, annotation + ", a date that does not exist: correct it");
      } else {
        schedules.at(method, times, cron.missed(), expression + " " + zone);
      }
    } catch (IllegalArgumentException unreadable) {
      schedules.reject(
          method,
          annotation + ", which is not a cron expression of five fields, such as 0 3 * * *: "
              + unreadable.getMessage());
    } catch (DateTimeException unknown) {
      schedules.reject(
          method,
          "has @Cron with the zone '" + zone
              + "', which is unknown: use an id such as Europe/Berlin");
    } catch (NoClassDefFoundError missing) {
      schedules.reject(
          method,
          "has @Cron: add com.cronutils:cron-utils, which reads its expression, to the application");
    }
  }
}
