package io.supervised.engine.child.bean;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * An operator's pause of an {@code @Every} or {@code @Cron} method.
 *
 * <p>It is stored among the child's ticks as {@code "method#paused"}, with the time at which it began. No method has such a name, and the
 * ticks follow the child through a restart, move, failover, passivation and backup.
 */
public final class TimerPause {

  private static final String MARK = "#paused";

  private TimerPause() {}

  public static String tickKey(String method) {
    return method + MARK;
  }

  /** When the method was paused; empty if it is not paused. */
  public static Optional<Instant> since(Map<String, Instant> ticks, String method) {
    return Optional.ofNullable(ticks.get(tickKey(method)));
  }
}
