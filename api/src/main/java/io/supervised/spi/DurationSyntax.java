package io.supervised.spi;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parser for the durations of all configuration keys, annotations and command-line options, including those of libraries. */
public final class DurationSyntax {

  private static final Pattern PART =
      Pattern.compile("\\G(\\d{1,18}(?:\\.\\d{1,9})?) ?(ms|s|m|h|d) ?", Pattern.CASE_INSENSITIVE);
  private static final Map<String, ChronoUnit> UNITS = Map.of(
      "ms",
      ChronoUnit.MILLIS,
      "s",
      ChronoUnit.SECONDS,
      "m",
      ChronoUnit.MINUTES,
      "h",
      ChronoUnit.HOURS,
      "d",
      ChronoUnit.DAYS);

  private DurationSyntax() {}

  /**
   * Parses ISO-8601 ({@code PT5S}), or numbers with the units {@code d}, {@code h}, {@code m}, {@code s} and {@code ms}, largest unit first
   * ({@code 500ms}, {@code 1.5s}, {@code 1h30m}).
   *
   * @param text without surrounding spaces
   * @return the duration, which only ISO-8601 can make negative
   * @throws DateTimeParseException for any other text, including a number without a unit, and {@code 5M}, which could mean months
   */
  public static Duration parse(String text) {
    Matcher part = PART.matcher(text);
    BigDecimal nanos = BigDecimal.ZERO;
    ChronoUnit previous = ChronoUnit.FOREVER;
    while (part.find() && !part.group(2).equals("M")) {
      ChronoUnit unit = Objects.requireNonNull(UNITS.get(part.group(2).toLowerCase(Locale.ROOT)));
      if (unit.compareTo(previous) >= 0) {
        break;
      }
      previous = unit;
      nanos = nanos.add(new BigDecimal(part.group(1))
          .multiply(BigDecimal.valueOf(unit.getDuration().toNanos())));
      if (part.end() == text.length()) {
        return exactly(nanos, text);
      }
    }
    return Duration.parse(text);
  }

  private static Duration exactly(BigDecimal nanos, String text) {
    try {
      return Duration.ofNanos(nanos.longValueExact());
    } catch (ArithmeticException outOfRange) {
      throw new DateTimeParseException("The duration is out of range", text, 0, outOfRange);
    }
  }

  /**
   * {@return a duration without rounding, such as {@code 500ms}, {@code 1.5s} or {@code 1m 6s}}
   *
   * @param duration any
   */
  public static String format(Duration duration) {
    BigDecimal signed =
        BigDecimal.valueOf(duration.getSeconds()).add(BigDecimal.valueOf(duration.getNano(), 9));
    BigDecimal seconds = signed.abs();
    StringJoiner parts =
        new StringJoiner(" ", signed.signum() < 0 ? "-" : "", "").setEmptyValue("0s");
    if (seconds.compareTo(BigDecimal.ONE) < 0) {
      addPart(parts, seconds.movePointRight(3), "ms");
      return parts.toString();
    }
    for (String unit : List.of("d", "h", "m")) {
      BigDecimal length = BigDecimal.valueOf(
          Objects.requireNonNull(UNITS.get(unit)).getDuration().toSeconds());
      BigDecimal whole = seconds.divide(length, 0, RoundingMode.DOWN);
      addPart(parts, whole, unit);
      seconds = seconds.subtract(whole.multiply(length));
    }
    addPart(parts, seconds, "s");
    return parts.toString();
  }

  private static void addPart(StringJoiner parts, BigDecimal amount, String unit) {
    if (amount.signum() != 0) {
      parts.add(amount.stripTrailingZeros().toPlainString() + unit);
    }
  }
}
