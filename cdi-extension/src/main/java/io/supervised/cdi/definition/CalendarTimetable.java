package io.supervised.cdi.definition;

import io.supervised.cdi.definition.CalendarField.Values;
import io.supervised.engine.child.bean.TickSchedule;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The times of an EJB calendar expression, which no syntax of cron-utils covers. */
final class CalendarTimetable implements TickSchedule {

  private static final int LAST_YEAR = 9999;

  private final Values seconds;
  private final Values minutes;
  private final Values hours;
  private final Values daysOfMonth;
  private final Values months;
  private final Values daysOfWeek;
  private final Values years;
  private final boolean eitherDay;
  private final TickSchedule inZone;

  /** Parses the attributes, given in the order of {@link CalendarField}. */
  CalendarTimetable(List<String> fields, ZoneId zone) {
    this.seconds = CalendarField.SECOND.parse(fields.get(0));
    this.minutes = CalendarField.MINUTE.parse(fields.get(1));
    this.hours = CalendarField.HOUR.parse(fields.get(2));
    this.daysOfMonth = CalendarField.DAY_OF_MONTH.parse(fields.get(3));
    this.months = CalendarField.MONTH.parse(fields.get(4));
    this.daysOfWeek = CalendarField.DAY_OF_WEEK.parse(fields.get(5));
    this.years = CalendarField.YEAR.parse(fields.get(6));
    this.eitherDay =
        !CalendarField.isWildcard(fields.get(3)) && !CalendarField.isWildcard(fields.get(5));
    boolean hourly = IntStream.range(0, 24).allMatch(hour -> hours.contain(hour, LocalDate.EPOCH));
    this.inZone = new WallClockSchedule(this::firstFrom, hourly, zone);
  }

  @Override
  public Optional<Instant> next(Instant after) {
    return inZone.next(after);
  }

  private Optional<LocalDateTime> firstFrom(LocalDateTime from) {
    LocalDateTime time = from;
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
