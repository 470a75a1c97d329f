package io.supervised.launcher;

import java.time.Duration;

/**
 * Extends the time limits and leases of all tests on a slow or busy machine. The system property {@value #KEY} sets
 * it to a whole number, by default 1. {@link Launcher} passes it on to the JVMs that it starts.
 */
public final class TimeFactor {

  public static final String KEY = "test.time-factor";

  /** The released name of the factor in the TCK, which accepts fractions. */
  private static final String TCK_KEY = "supervised.tck.timeout-multiplier";

  public static final int VALUE = Math.max(parse(System.getProperty(KEY, "1")), (int)
      Math.ceil(Double.parseDouble(System.getProperty(TCK_KEY, "1"))));

  private TimeFactor() {}

  private static int parse(String value) {
    if (!value.matches("[1-9]|10")) {
      throw new IllegalArgumentException(
          KEY + " is '" + value + "'. Set it to a whole number from 1 to 10.");
    }
    return Integer.parseInt(value);
  }

  /** So many seconds, multiplied by the factor. */
  public static Duration seconds(long seconds) {
    return Duration.ofSeconds(seconds * VALUE);
  }

  /** So many minutes, multiplied by the factor. */
  public static Duration minutes(long minutes) {
    return Duration.ofMinutes(minutes * VALUE);
  }
}
