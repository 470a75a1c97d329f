package io.supervised.cdi.definition;

import io.supervised.Cron;
import io.supervised.engine.bean.CronMethod;
import io.supervised.engine.bean.Timetable;
import io.supervised.engine.stub.AnnotatedMethods;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The methods of a bean that run by cron expressions. */
public final class CronMethods {

  private CronMethods() {}

  /** What cannot be is told, and left out. */
  public static List<CronMethod> of(Class<?> bean, Consumer<String> objections) {
    List<CronMethod> methods = new ArrayList<>();
    for (Method method : AnnotatedMethods.of(bean, Cron.class)) {
      Cron cron = method.getAnnotation(Cron.class);
      String what = "its method " + method.getName() + "() has @Cron";
      try {
        ZoneId zone = cron.zone().isEmpty() ? ZoneId.systemDefault() : ZoneId.of(cron.zone());
        Timetable times = CronTimetable.of(cron.value(), zone);
        if (times.next(Instant.EPOCH).isEmpty()) {
          objections.accept(
              what + "(\"" + cron.value() + "\"), a day that no month of it has: correct it");
          continue;
        }
        method.setAccessible(true);
        methods.add(new CronMethod(method, times, cron.missed(), cron.value() + " " + cron.zone()));
      } catch (IllegalArgumentException unreadable) {
        objections.accept(what + "(\"" + cron.value()
            + "\"), which is not a cron expression of five fields, for instance 0 3 * * *: "
            + unreadable.getMessage());
      } catch (DateTimeException unknown) {
        objections.accept(what + " with the zone '" + cron.zone()
            + "', which is not known, as for instance Europe/Berlin is");
      } catch (NoClassDefFoundError missing) {
        objections.accept(what
            + ": add com.cronutils:cron-utils, which reads its expression, to the application");
      }
    }
    return methods;
  }
}
