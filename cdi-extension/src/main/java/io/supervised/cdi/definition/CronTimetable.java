package io.supervised.cdi.definition;

import com.cronutils.model.Cron;
import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.field.CronFieldName;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.model.time.generator.FieldValueGeneratorFactory;
import com.cronutils.parser.CronParser;
import io.supervised.engine.child.bean.TickSchedule;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/** Reads cron expressions with cron-utils. The library calculates in UTC only, because it skips and repeats times when the clocks change. */
public final class CronTimetable {

  private CronTimetable() {}

  /**
   * Parses an expression in crontab syntax.
   *
   * @throws IllegalArgumentException if it is malformed
   * @throws NoClassDefFoundError if cron-utils is missing
   */
  public static TickSchedule of(String expression, ZoneId zone) {
    return of(expression, CronType.UNIX, zone);
  }

  /** Reads an expression in the given syntax. */
  public static TickSchedule of(String expression, CronType syntax, ZoneId zone) {
    Cron cron = parse(expression, syntax);
    ExecutionTime times = ExecutionTime.forCron(cron);
    int hours = FieldValueGeneratorFactory.forCronField(cron.retrieve(CronFieldName.HOUR))
        .generateCandidates(0, 23)
        .size();
    return new WallClockSchedule(
        from -> times
            .nextExecution(from.minusSeconds(1).atZone(ZoneOffset.UTC))
            .map(ZonedDateTime::toLocalDateTime),
        hours == 24,
        zone);
  }

  private static Cron parse(String expression, CronType syntax) {
    if (expression.contains("|")) { // cron-utils would return a composite, which has no fields
      throw new IllegalArgumentException("| cannot join expressions");
    }
    try {
      return new CronParser(CronDefinitionBuilder.instanceDefinitionFor(syntax))
          .parse(WrappingRanges.asLists(expression, syntax));
    } catch (IndexOutOfBoundsException incomplete) {
      throw new IllegalArgumentException("a range or a step is incomplete", incomplete);
    }
  }
}
