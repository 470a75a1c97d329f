package io.supervised.engine.base.text;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Prints a parameter of a message with {@link Durations#format}: declare it as {@code @FormatWith(DurationText.class) Duration}. */
public record DurationText(@Nullable Duration duration) {

  @Override
  public String toString() {
    return duration == null ? "null" : Durations.format(duration);
  }
}
