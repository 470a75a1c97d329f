package io.supervised.engine.child.bean;

import io.supervised.Cron;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A method that runs on a cron schedule. Its last tick is stored under its name, and again under its name and expression, so that a changed
 * expression is noticed.
 *
 * @param method accessible
 * @param expression identifies the schedule
 */
public record CronMethod(
    Method method, TickSchedule schedule, Cron.Missed missed, String expression) {
  private static final char SEPARATOR = ' ';
  private static final String WAITING = "#waiting";

  /** The tolerated clock skew. If a clock is further ahead, ticks run twice; if less, none runs for the duration of the skew. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

  /** The next tick for which a passivated child is activated; it may be in the past. */
  public Optional<Instant> dueTime(Map<String, Instant> ticks, Instant deployed) {
    return missed == Cron.Missed.RUN_ONCE
        ? lastTick(ticks, deployed).flatMap(schedule::next)
        : Optional.empty();
  }

  /**
   * The time up to which ticks have run. For a changed expression, ticks before its deployment do not count as missed.
   */
  public Optional<Instant> lastTick(Map<String, Instant> ticks, Instant deployed) {
    boolean changed = ticks.keySet().stream()
        .anyMatch(key -> key.startsWith(name() + SEPARATOR) && !key.equals(tickKey()));
    return Optional.ofNullable(ticks.get(name()))
        .map(last -> changed && last.isBefore(deployed) ? deployed : last);
  }

  /** A method without parameters has no overloads. */
  public String name() {
    return method.getName();
  }

  public String tickKey() {
    return expression.isEmpty() ? name() : name() + SEPARATOR + expression;
  }

  /** The key of the time at which a tick last had to wait for its turn. No method has such a name. */
  public String waitingKey() {
    return name() + WAITING;
  }

  /** Whether a tick of any method has had to wait, and has not run since. */
  public static boolean hasWaitingTick(Map<String, Instant> ticks) {
    return ticks.entrySet().stream()
        .anyMatch(tick -> tick.getKey().endsWith(WAITING)
            && tick.getValue()
                .isAfter(ticks.getOrDefault(tick.getKey().replace(WAITING, ""), Instant.MIN)));
  }

  /** The name of the method in the key of a tick. */
  public static String nameIn(String tickKey) {
    int end = tickKey.indexOf(SEPARATOR);
    return end < 0 ? tickKey : tickKey.substring(0, end);
  }

  /** Whether ticks before the recorded time have run; false if the clock that recorded it must have been wrong. */
  public static boolean isPlausibleTick(Instant recorded, Instant now) {
    return !recorded.isAfter(now.plus(MAX_CLOCK_SKEW));
  }
}
