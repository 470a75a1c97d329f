package io.supervised;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What can be said in a {@link ChildSpec} and of a {@link Supervised} bean. Ids 400 to 419. */
final class SpecRules {

  /** How many labels a constraint can have, so that it stays small wherever it is kept. */
  static final int MOST_LABELS = 100;

  private static final int LONGEST_NAME = 500;
  private static final int MOST_RESTARTS = 1_000;
  private static final Duration SHORTEST_WINDOW = Duration.ofMillis(1);
  private static final Duration LONGEST_WINDOW = Duration.ofDays(1);
  private static final Duration LONGEST_STOP = Duration.ofDays(365);
  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9._-]{1,200}");

  private SpecRules() {}

  static String childName(@Nullable String name) {
    if (name == null
        || name.isEmpty()
        || name.length() > LONGEST_NAME
        || name.codePoints().anyMatch(SpecRules::isNoText)) {
      throw new IllegalArgumentException("SUPV00400: Invalid child name " + quoted(name)
          + ": a name has 1 to " + LONGEST_NAME
          + " characters, without control characters or unpaired surrogates");
    }
    return name;
  }

  /** Half of a character that takes two {@code char}s becomes another one on its way to another node. */
  private static boolean isNoText(int character) {
    return Character.isISOControl(character) || Character.getType(character) == Character.SURROGATE;
  }

  static Object argument(@Nullable Object argument, int number) {
    if (argument == null) {
      throw new IllegalArgumentException(
          "SUPV00401: Argument " + number + " is null. Pass an Optional, or omit the argument");
    }
    return argument;
  }

  static <T> T given(@Nullable T value, String what) {
    if (value == null) {
      throw new IllegalArgumentException("SUPV00402: The " + what + " must not be null");
    }
    return value;
  }

  static Duration stopTime(@Nullable Duration limit) {
    if (limit == null
        || limit.isZero()
        || limit.isNegative()
        || limit.compareTo(LONGEST_STOP) > 0) {
      throw new IllegalArgumentException("SUPV00403: Invalid shutdown timeout " + text(limit)
          + ". Use a positive duration of at most " + LONGEST_STOP.toDays() + "d");
    }
    return limit;
  }

  static void restartLimit(int maxRestarts, @Nullable Duration window) {
    if (maxRestarts != Supervised.UNLIMITED && (maxRestarts < 0 || maxRestarts > MOST_RESTARTS)) {
      throw new IllegalArgumentException("SUPV00408: Invalid restart limit " + maxRestarts
          + ". Use 0 to " + MOST_RESTARTS + ", or Supervised.UNLIMITED");
    }
    if (window == null
        || window.compareTo(SHORTEST_WINDOW) < 0
        || window.compareTo(LONGEST_WINDOW) > 0) {
      throw new IllegalArgumentException("SUPV00409: Invalid restart window " + text(window)
          + ". Use " + SHORTEST_WINDOW.toMillis() + "ms to " + text(LONGEST_WINDOW));
    }
  }

  /** Prints {@code PT1M6S} as {@code 1m 6s}. */
  static String text(@Nullable Duration time) {
    return String.valueOf(time)
        .replace("PT", "")
        .replaceAll("([HM])(?=.)", "$1 ")
        .toLowerCase(Locale.ROOT);
  }

  static String node(@Nullable String name) {
    if (name == null || !WORD.matcher(name).matches()) {
      throw new IllegalArgumentException("SUPV00404: Invalid node name " + quoted(name)
          + ": a name has 1 to 200 of the characters A-Z a-z 0-9 . _ -");
    }
    return name;
  }

  static String label(@Nullable String label) {
    if (label == null || !WORD.matcher(label).matches()) {
      throw new IllegalArgumentException("SUPV00405: Invalid node label " + quoted(label)
          + ": a label has 1 to 200 of the characters A-Z a-z 0-9 . _ -; call withLabel once"
          + " for each label");
    }
    return label;
  }

  static IllegalArgumentException tooManyLabels() {
    return new IllegalArgumentException("SUPV00406: A child can require at most " + MOST_LABELS
        + " labels. Combine several node labels into one");
  }

  static IllegalArgumentException secondConstraint(Constraint first, Constraint second) {
    return new IllegalArgumentException("SUPV00407: A child can run " + first + ", or " + second
        + ", but not both. Specify one constraint");
  }

  /** Short, and without what would break a line of a log. */
  private static String quoted(@Nullable String text) {
    if (text == null) {
      return "null";
    }
    String start = text.length() > 60 ? text.substring(0, 60) + "…" : text;
    return "'" + start.replaceAll("\\p{Cntrl}", "?") + "'";
  }
}
