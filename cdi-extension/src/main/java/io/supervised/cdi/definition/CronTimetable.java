package io.supervised.cdi.definition;

import com.cronutils.model.Cron;
import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.field.CronFieldName;
import com.cronutils.model.field.expression.Always;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.supervised.engine.child.bean.TickSchedule;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.Optional;

/**
 * The times of a cron expression in a time zone; the only class that needs cron-utils. A time of day that daylight saving time skips is due
 * at the end of the gap, unless the expression selects every hour.
 */
public record CronTimetable(ExecutionTime times, boolean hourly, ZoneId zone)
    implements TickSchedule {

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
    CronParser parser = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(syntax));
    Cron cron = parser.parse(expression);
    boolean hourly = cron.retrieve(CronFieldName.HOUR).getExpression() instanceof Always;
    return new CronTimetable(ExecutionTime.forCron(cron), hourly, zone);
  }

  @Override
  public Optional<Instant> next(Instant after) {
    Optional<Instant> next =
        times.nextExecution(ZonedDateTime.ofInstant(after, zone)).map(ZonedDateTime::toInstant);
    if (hourly) {
      return next;
    }
    return next.flatMap(regular -> endOfGap(after, regular)).or(() -> next);
  }

  /** The end of the first gap between two instants that skips a time of the expression. */
  private Optional<Instant> endOfGap(Instant after, Instant before) {
    ZoneOffsetTransition change = zone.getRules().nextTransition(after);
    while (change != null && change.getInstant().isBefore(before)) {
      if (change.isGap() && isTimeIn(change.getDateTimeBefore(), change.getDateTimeAfter())) {
        return Optional.of(change.getInstant());
      }
      change = zone.getRules().nextTransition(change.getInstant());
    }
    return Optional.empty();
  }

  /** Whether the expression has a time in this range, ignoring daylight saving time. */
  private boolean isTimeIn(LocalDateTime from, LocalDateTime to) {
    return times
        .nextExecution(from.minusSeconds(1).atZone(ZoneOffset.UTC))
        .filter(time -> time.toLocalDateTime().isBefore(to))
        .isPresent();
  }
}
