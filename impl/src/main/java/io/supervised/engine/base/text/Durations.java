package io.supervised.engine.base.text;

import io.supervised.spi.DurationSyntax;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Parses the durations of configuration keys, annotations and command-line options, and prints durations in the same form. */
public final class Durations {

  private Durations() {}

  /** As {@link DurationSyntax#parse}. */
  public static Duration parse(String text) {
    return DurationSyntax.parse(text);
  }

  /** Empty if {@link #parse} would throw. */
  public static Optional<Duration> tryParse(String text) {
    try {
      return Optional.of(parse(text));
    } catch (DateTimeParseException malformed) {
      return Optional.empty();
    }
  }

  /** As {@link DurationSyntax#format}. */
  public static String format(Duration duration) {
    return DurationSyntax.format(duration);
  }
}
