package io.supervised.job;

import io.supervised.job.QueueDefinition.Rate;
import io.supervised.spi.DurationSyntax;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads each member of a {@link JobQueue} from the configuration, or else takes its annotated value. It reports an invalid one, and
 * returns a substitute so that the others are checked too.
 *
 * @param prefix of the keys
 */
record QueueMembers(
    Class<?> handler,
    String prefix,
    Function<String, Optional<String>> settings,
    Consumer<String> problems) {

  static final String OFF = "off";
  static final String UNLIMITED = "unlimited";
  private static final Duration SHORTEST = Duration.ofMillis(1);
  private static final Duration LONGEST = Duration.ofDays(365);

  private static final Pattern RATE =
      Pattern.compile(" *([1-9]\\d{0,8})(?: */ *| +per +)(.+?) *", Pattern.CASE_INSENSITIVE);

  /** A period whose number is optional, and whose unit may be a word. */
  private static final Pattern ONE_UNIT = Pattern.compile("([\\d.]*) *(\\p{Alpha}+)");

  private static final Map<String, String> UNIT_WORDS = Map.of(
      "ms", "(?i)millis|milliseconds?",
      "s", "(?i)secs?|seconds?",
      "m", "(?i)mins?|minutes?",
      "h", "(?i)hrs?|hours?",
      "d", "(?i)days?");

  private String keyOf(String member) {
    return prefix + member.replaceAll("\\p{Upper}", "-$0").toLowerCase(Locale.ROOT);
  }

  Optional<String> setting(String member) {
    return settings.apply(keyOf(member));
  }

  private void require(boolean valid, String member, Object value, String expected) {
    if (!valid) {
      problems.accept(setting(member)
          .map(given -> Messages.invalidSetting(keyOf(member), given, expected))
          .orElseGet(() -> Messages.invalidMember(handler, member, value, expected)));
    }
  }

  /** Empty if the annotation leaves it out, or the configuration turns it off. */
  Optional<String> optional(String member, String annotated) {
    return Optional.of(setting(member)
            .map(given -> given.equalsIgnoreCase(OFF) ? "" : given)
            .orElse(annotated))
        .filter(text -> !text.isEmpty());
  }

  boolean flag(String member, boolean annotated) {
    String text = setting(member).orElse(Boolean.toString(annotated));
    require(text.matches("(?i)true|false"), member, annotated, "true or false");
    return Boolean.parseBoolean(text);
  }

  int limit(String member, int annotated) {
    return setting(member).filter(UNLIMITED::equalsIgnoreCase).isPresent()
        ? JobQueue.UNLIMITED
        : number(member, annotated, JobQueue.UNLIMITED);
  }

  int number(String member, int annotated, int most) {
    long value = setting(member)
        .map(given -> given.matches("\\d{1,10}") ? Long.parseLong(given) : 0)
        .orElse((long) annotated);
    require(
        value >= 1 && value <= most,
        member,
        annotated,
        most == JobQueue.UNLIMITED ? "a whole number of at least 1, or unlimited" : "1 to " + most);
    return Math.clamp(value, 1, most);
  }

  Set<String> labels(String[] annotated) {
    String member = "requiredLabels";
    List<String> labels = setting(member)
        .map(given ->
            given.equalsIgnoreCase(OFF) ? List.<String>of() : List.of(given.split(" *, *")))
        .orElse(List.of(annotated));
    for (String label : labels) {
      require(
          label.matches("[\\w.-]{1,200}"),
          member,
          label,
          "labels of 1 to 200 of the characters A-Z a-z 0-9 . _ -");
    }
    return Set.copyOf(labels);
  }

  /** The period is rounded up to microseconds, so that the limit holds. */
  Rate rate(String text) {
    Matcher parts = RATE.matcher(text);
    Optional<Duration> period =
        parts.matches() ? parse(asDuration(parts.group(2))) : Optional.empty();
    require(
        period.isPresent(),
        "rate",
        text,
        "a positive whole number and a period of 1ms to 365d, such as 5/s, 100/min, 1000/hour, 1000/day or 20/10s");
    return period
        .map(time -> new Rate(Integer.parseInt(parts.group(1)), (time.toNanos() + 999) / 1_000))
        .orElse(Rate.NONE);
  }

  private static String asDuration(String period) {
    Matcher parts = ONE_UNIT.matcher(period);
    if (!parts.matches()) {
      return period;
    }
    String unit = UNIT_WORDS.entrySet().stream()
        .filter(words -> parts.group(2).matches(words.getValue()))
        .map(Map.Entry::getKey)
        .findAny()
        .orElse(parts.group(2));
    return (parts.group(1).isEmpty() ? "1" : parts.group(1)) + unit;
  }

  @Nullable
  Duration optionalDuration(String member, String annotated) {
    return optional(member, annotated).map(text -> duration(member, text)).orElse(null);
  }

  Duration duration(String member, String annotated) {
    String text = setting(member).orElse(annotated);
    Optional<Duration> time = parse(text);
    require(
        time.isPresent(),
        member,
        text,
        "a duration of 1ms to 365d with the units ms, s, m, h and d, such as 500ms, 1.5s, 10m or 1h30m, or in ISO-8601, such as PT10M");
    return time.orElse(SHORTEST);
  }

  /** Empty if the text is no duration, or is out of range. */
  private static Optional<Duration> parse(String text) {
    try {
      return Optional.of(DurationSyntax.parse(text))
          .filter(time -> time.compareTo(SHORTEST) >= 0 && time.compareTo(LONGEST) <= 0);
    } catch (DateTimeParseException invalid) {
      return Optional.empty();
    }
  }
}
