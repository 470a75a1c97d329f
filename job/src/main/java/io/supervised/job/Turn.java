package io.supervised.job;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;

/**
 * The place of a job in its queue, as the indexed text {@code queue/priority/key/time}, which is a stored format. The jobs
 * of one priority and key form a <i>lane</i>. Each lane is a range of that index, in the order of arrival.
 */
final class Turn {

  static final String NO_KEY = "-";

  /** Follows every character of a turn. */
  static final String END = "~";

  private static final int TIME_DIGITS = 17;

  private Turn() {}

  /** A digest has a fixed length, and keeps the names of tenants out of the index. */
  static String digestOf(String key) {
    return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString();
  }

  static String of(String queue, JobPriority priority, String key, Instant time) {
    return prefixOf(queue, priority) + key + "/" + sortable(time);
  }

  static String prefixOf(String queue, JobPriority priority) {
    return queue + "/"
        + switch (priority) {
          case URGENT -> "0/";
          case HIGH -> "1/";
          case NORMAL -> "2/";
          case LOW -> "3/";
        };
  }

  /** The result of {@link #prefixOf}. */
  static String prefixIn(String turnOrLane) {
    return turnOrLane.substring(0, turnOrLane.indexOf('/') + 3);
  }

  static String laneOf(String turn) {
    return turn.substring(0, turn.length() - TIME_DIGITS);
  }

  static String keyOf(String turnOrLane) {
    return turnOrLane.substring(turnOrLane.indexOf('/') + 3, turnOrLane.lastIndexOf('/'));
  }

  static long micros(Instant time) {
    return time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000;
  }

  static String sortable(Instant time) {
    String digits = Long.toString(micros(time));
    return "0".repeat(TIME_DIGITS - digits.length()) + digits;
  }

  /** The time at the end of an indexed text. */
  static Instant timeIn(String text) {
    return Instant.EPOCH.plus(
        Long.parseLong(text.substring(text.length() - TIME_DIGITS)), ChronoUnit.MICROS);
  }
}
