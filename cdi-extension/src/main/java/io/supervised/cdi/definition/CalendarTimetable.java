package io.supervised.cdi.definition;

import io.supervised.cdi.definition.CalendarField.Values;
import io.supervised.engine.child.bean.TickSchedule;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Optional;

/**
 * The times of an EJB calendar expression, which no syntax of cron-utils covers. Daylight saving time is handled as in {@link
 * CronTimetable}: unless the expression selects every hour, a skipped time is due at the end of the gap and a repeated time is due once.
 */
final class CalendarTimetable implements TickSchedule {

  private static final int LAST_YEAR = 9999;

  private final Values seconds;
  private final Values minutes;
  private final Values hours;
  private final Values daysOfMonth;
  private final Values months;
  private final Values daysOfWeek;
  private final Values years;
  private final boolean hourly;
  private final boolean eitherDay;
  private final ZoneId zone;

  /** Parses the attributes, given in the order of {@link CalendarField}. */
  CalendarTimetable(List<String> fields, ZoneId zone) {
    this.seconds = CalendarField.SECOND.parse(fields.get(0));
    this.minutes = CalendarField.MINUTE.parse(fields.get(1));
    this.hours = CalendarField.HOUR.parse(fields.get(2));
    this.daysOfMonth = CalendarField.DAY_OF_MONTH.parse(fields.get(3));
    this.months = CalendarField.MONTH.parse(fields.get(4));
    this.daysOfWeek = CalendarField.DAY_OF_WEEK.parse(fields.get(5));
    this.years = CalendarField.YEAR.parse(fields.get(6));
    this.hourly = CalendarField.isWildcard(fields.get(2));
    this.eitherDay =
        !CalendarField.isWildcard(fields.get(3)) && !CalendarField.isWildcard(fields.get(5));
    this.zone = zone;
  }

  @Override
  public Optional<Instant> next(Instant after) {
    return hourly ? nextHourly(after) : nextDaily(after);
  }

  /** Searches each period with a constant offset in turn. */
  private Optional<Instant> nextHourly(Instant after) {
    Instant from = after.plusSeconds(1);
    while (true) {
      ZoneOffset offset = zone.getRules().getOffset(from);
      Optional<Instant> match =
          firstFrom(LocalDateTime.ofInstant(from, offset)).map(time -> time.toInstant(offset));
      ZoneOffsetTransition change = zone.getRules().nextTransition(from);
      if (match.isEmpty() || change == null || match.get().isBefore(change.getInstant())) {
        return match;
      }
      from = change.getInstant();
    }
  }

  private Optional<Instant> nextDaily(Instant after) {
    ZonedDateTime local = after.atZone(zone);
    boolean repeated = !local.equals(local.withEarlierOffsetAtOverlap());
    LocalDateTime from = repeated
        ? zone.getRules().getTransition(local.toLocalDateTime()).getDateTimeBefore()
        : local.toLocalDateTime().plusSeconds(1);
    return firstFrom(from).map(time -> {
      ZoneOffsetTransition change = zone.getRules().getTransition(time);
      return change != null && change.isGap()
          ? change.getInstant()
          : time.atZone(zone).toInstant();
    });
  }

  private Optional<LocalDateTime> firstFrom(LocalDateTime from) {
    LocalDateTime time = from.truncatedTo(ChronoUnit.SECONDS);
    while (time.getYear() <= LAST_YEAR) {
      LocalDate date = time.toLocalDate();
      if (!years.contain(date.getYear(), date)) {
        time = date.withDayOfYear(1).plusYears(1).atStartOfDay();
      } else if (!months.contain(date.getMonthValue(), date)) {
        time = date.withDayOfMonth(1).plusMonths(1).atStartOfDay();
      } else if (!isSelected(date)) {
        time = date.plusDays(1).atStartOfDay();
      } else if (!hours.contain(time.getHour(), date)) {
        time = time.truncatedTo(ChronoUnit.HOURS).plusHours(1);
      } else if (!minutes.contain(time.getMinute(), date)) {
        time = time.truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
      } else if (!seconds.contain(time.getSecond(), date)) {
        time = time.plusSeconds(1);
      } else {
        return Optional.of(time);
      }
    }
    return Optional.empty();
  }

  private boolean isSelected(LocalDate date) {
    int weekday = date.getDayOfWeek().getValue(); // Sunday is both 0 and 7
    boolean inWeek = daysOfWeek.contain(weekday, date) || daysOfWeek.contain(weekday % 7, date);
    boolean inMonth = daysOfMonth.contain(date.getDayOfMonth(), date);
    return eitherDay ? inWeek || inMonth : inWeek && inMonth;
  }
}
