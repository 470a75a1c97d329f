package io.supervised.job;

import io.supervised.job.core.Limits;
import io.supervised.spi.DeclaresHandler;
import io.supervised.spi.DurationSyntax;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The checked members of a {@link JobQueue}.
 *
 * @param timeout null without a limit
 */
record QueueDefinition(
    Class<?> handler,
    String name,
    Limits limits,
    Set<String> labels,
    @Nullable Duration timeout,
    int maxAttempts,
    Duration backoff,
    Duration maxBackoff,
    int capacity) {

  private static final int USUAL_PER_NODE = 10;
  private static final int MOST_IMPLIED_PER_NODE = 200;
  private static final int MOST_PER_NODE = 1_000;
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

  /** At most this many starts within any period of so many microseconds. */
  record Rate(int starts, long period) {
    static final Rate NONE = new Rate(0, 0);
  }

  /** Finds the mistakes in the queues of an application. */
  static final class Check implements DeclaresHandler.Rules {
    @Override
    public List<String> problems(List<Class<?>> declared) {
      List<String> problems = new ArrayList<>();
      Map<String, Class<?>> names = new HashMap<>();
      for (Class<?> type : declared) {
        if (!JobHandler.class.isAssignableFrom(type)) {
          problems.add(Messages.notAHandler(type));
        }
        String name = read(new Members(type, problems::add)).name();
        Class<?> other = names.putIfAbsent(name, type);
        if (other != null) {
          problems.add(Messages.sameName(name, other, type));
        }
      }
      return problems;
    }
  }

  /** Throws {@link IllegalArgumentException} for the first invalid member. */
  static QueueDefinition of(Class<?> handler) {
    return read(new Members(handler, problem -> {
      throw new IllegalArgumentException(problem);
    }));
  }

  private static QueueDefinition read(Members members) {
    Class<?> handler = members.handler();
    JobQueue queue = handler.getAnnotation(JobQueue.class);
    String simple = handler.getSimpleName();
    String name = queue.name().isEmpty()
        ? simple.substring(0, 1).toLowerCase(Locale.ROOT) + simple.substring(1)
        : queue.name();
    members.require(
        name.matches("[\\w.-]{1,60}"), "name", name, "1 to 60 of the characters A-Z a-z 0-9 . _ -");
    for (String label : queue.requiredLabels()) {
      members.require(
          label.matches("[\\w.-]{1,200}"), "requiredLabels", label, "one label in each element");
    }
    int concurrency = members.positive("concurrency", queue.concurrency());
    int implied = concurrency == JobQueue.UNLIMITED
        ? USUAL_PER_NODE
        : Math.min(concurrency, MOST_IMPLIED_PER_NODE);
    members.require(
        queue.perNode() >= 0 && queue.perNode() <= MOST_PER_NODE,
        "perNode",
        queue.perNode(),
        "1 to " + MOST_PER_NODE);
    Rate rate = queue.rate().isEmpty() ? Rate.NONE : members.rate(queue.rate());
    return new QueueDefinition(
        handler,
        name,
        new Limits(
            concurrency,
            queue.perNode() == 0 ? implied : queue.perNode(),
            members.positive("perKey", queue.perKey()),
            rate.starts(),
            rate.period()),
        Set.copyOf(List.of(queue.requiredLabels())),
        queue.timeout().isEmpty() ? null : members.duration("timeout", queue.timeout()),
        members.positive("maxAttempts", queue.maxAttempts()),
        members.duration("backoff", queue.backoff()),
        members.duration("maxBackoff", queue.maxBackoff()),
        members.positive("capacity", queue.capacity()));
  }

  /** Whether a limit lets only one job of a key or of a node run at a time. */
  boolean isSerial() {
    return limits.concurrency() == 1 || limits.perKey() == 1 || limits.perNode() == 1;
  }

  /** The delay after the failure of an attempt with that number. */
  Duration backoffAfter(int attempt) {
    long doubled = (long) Math.scalb((double) backoff.toMillis(), attempt - 1); // saturates
    return Duration.ofMillis(
        Math.max(backoff.toMillis(), Math.min(doubled, maxBackoff.toMillis())));
  }

  /** Reports each invalid member, and returns a substitute so that the others are checked too. */
  record Members(Class<?> handler, Consumer<String> problems) {

    void require(boolean valid, String member, Object value, String expected) {
      if (!valid) {
        problems.accept(Messages.invalidMember(handler, member, value, expected));
      }
    }

    int positive(String member, int value) {
      require(value >= 1, member, value, "at least 1");
      return value;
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

    Duration duration(String member, String text) {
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
}
