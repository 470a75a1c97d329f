package io.supervised.cdi.definition;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The attributes of an EJB calendar expression, and their syntax: wildcards, lists, ranges that may wrap around, and increments. */
enum CalendarField {
  SECOND("second", 0, 59),
  MINUTE("minute", 0, 59),
  HOUR("hour", 0, 23),
  DAY_OF_MONTH("dayOfMonth", 1, 31),
  MONTH("month", 1, 12),
  DAY_OF_WEEK("dayOfWeek", 0, 7),
  YEAR("year", 1000, 9999);

  private static final List<String> MONTHS =
      List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
  private static final List<String> DAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");
  private static final Pattern RANGE = Pattern.compile("(-?[^-]+)-(-?[^-]+)");
  private static final Pattern INCREMENT = Pattern.compile("(\\*|\\d+)/(0?[1-9]\\d{0,3})");
  private static final Pattern WEEKDAY =
      Pattern.compile("(1st|2nd|3rd|4th|5th|last)(" + String.join("|", DAYS) + ")");

  private final String attribute;
  private final int min;
  private final int max;

  CalendarField(String attribute, int min, int max) {
    this.attribute = attribute;
    this.min = min;
    this.max = max;
  }

  /** The values that an attribute selects. Values such as {@code Last} depend on the month of the date. */
  interface Values {
    boolean contain(int value, LocalDate date);
  }

  static boolean isWildcard(String text) {
    return text.strip().equals("*");
  }

  /**
   * Parses an attribute.
   *
   * @throws IllegalArgumentException naming the attribute and the invalid value
   */
  Values parse(String text) {
    if (isWildcard(text)) {
      return (value, date) -> true;
    }
    String compact = text.replaceAll("(?<!\\d)\\s+|\\s+(?!\\d)", "").toLowerCase(Locale.ROOT);
    Matcher increment = INCREMENT.matcher(compact);
    if (increment.matches() && compareTo(HOUR) <= 0) {
      int start = isWildcard(increment.group(1)) ? 0 : number(increment.group(1));
      int step = Integer.parseInt(increment.group(2));
      return (value, date) -> value >= start && (value - start) % step == 0;
    }
    List<Values> items = Stream.of(compact.split(",", -1)).map(this::item).toList();
    return (value, date) -> items.stream().anyMatch(item -> item.contain(value, date));
  }

  private Values item(String text) {
    Matcher range = RANGE.matcher(text);
    boolean isRange = range.matches();
    ToIntFunction<LocalDate> first = single(isRange ? range.group(1) : text);
    ToIntFunction<LocalDate> last = isRange ? single(range.group(2)) : first;
    return (value, date) -> {
      int from = first.applyAsInt(date);
      int to = last.applyAsInt(date);
      return from <= to ? value >= from && value <= to : value >= from || value <= to;
    };
  }

  private ToIntFunction<LocalDate> single(String text) {
    if (this == DAY_OF_MONTH && text.matches("last|-[1-7]")) {
      int offset = text.equals("last") ? 0 : Integer.parseInt(text);
      return date -> date.lengthOfMonth() + offset;
    }
    Matcher weekday = WEEKDAY.matcher(text);
    if (this == DAY_OF_MONTH && weekday.matches()) {
      DayOfWeek day = DayOfWeek.SUNDAY.plus(DAYS.indexOf(weekday.group(2)));
      if (text.startsWith("last")) {
        return date -> date.with(TemporalAdjusters.lastInMonth(day)).getDayOfMonth();
      }
      int weeks = text.charAt(0) - '1';
      return date -> date.with(TemporalAdjusters.firstInMonth(day)).getDayOfMonth() + 7 * weeks;
    }
    int number = number(text);
    return date -> number;
  }

  private int number(String text) {
    if (this == MONTH && MONTHS.contains(text)) {
      return MONTHS.indexOf(text) + 1;
    }
    if (this == DAY_OF_WEEK && DAYS.contains(text)) {
      return DAYS.indexOf(text);
    }
    int number = text.matches("\\d{1,4}") ? Integer.parseInt(text) : -1;
    if (number < min || number > max) {
      throw new IllegalArgumentException(
          "the invalid " + attribute + " '" + text + "': use values from " + min + " to " + max);
    }
    return number;
  }
}
