package io.supervised.cdi.definition;

import io.supervised.Cron.Missed;
import io.supervised.engine.base.stub.AnnotatedMethods;
import io.supervised.engine.child.bean.TickSchedule;
import jakarta.ejb.Schedule;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

/** Maps {@link Schedule}, which the container ignores outside EJBs. Loads the EJB API only for beans that use it. */
final class EjbScheduleMapper implements ScheduleMapper {

  @Override
  public void map(Class<?> bean, Schedules schedules) {
    for (Method method :
        AnnotatedMethods.named(bean, Set.of("jakarta.ejb.Schedule", "jakarta.ejb.Schedules"))) {
      if (AnnotatedMethods.isCallback(method)) {
        for (Schedule schedule : method.getAnnotationsByType(Schedule.class)) {
          add(method, schedule, schedules);
        }
      } else {
        schedules.ignore(
            method,
            "has @Schedule: in a supervised bean it must be a non-private instance method without a Timer or other parameter");
      }
    }
  }

  private static void add(Method method, Schedule schedule, Schedules schedules) {
    List<String> fields = List.of(
        schedule.second(),
        schedule.minute(),
        schedule.hour(),
        schedule.dayOfMonth(),
        schedule.month(),
        schedule.dayOfWeek(),
        schedule.year());
    String zone = schedule.timezone().strip();
    try {
      TickSchedule times = new CalendarTimetable(
          fields, zone.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(zone, ZoneId.SHORT_IDS));
      if (times.next(Instant.EPOCH).isEmpty()) {
        Schedules.logNeverDue(method, "has @Schedule with a date that does not exist: correct it");
      } else {
        schedules.at(
            method,
            times,
            schedule.persistent() ? Missed.RUN_ONCE : Missed.SKIP,
            String.join(" ", fields) + " " + zone);
      }
    } catch (IllegalArgumentException invalid) {
      schedules.ignore(method, "has @Schedule with " + invalid.getMessage());
    } catch (DateTimeException unknown) {
      schedules.ignore(
          method,
          "has @Schedule with the timezone '" + zone
              + "', which is unknown: use an id such as Europe/Berlin");
    }
  }
}
