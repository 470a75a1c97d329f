package io.supervised.engine.child;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A completed run of an {@code @Every} or {@code @Cron} method. Wire format.
 *
 * <p>The last run of a cron method is also stored among the child's ticks, as {@code "method! millis failure"} with its start time. No
 * method has such a name, and every release carries unknown ticks along, so the result survives failover, passivation and a full restart.
 *
 * @param failure empty after a success
 */
public record JobRun(Instant started, long millis, String failure) {

  private static final String MARK = "! ";

  public String tickKey(String method) {
    return method + MARK + millis + " " + failure;
  }

  public static Optional<JobRun> in(Map<String, Instant> ticks, String method) {
    return ticks.entrySet().stream()
        .filter(tick -> tick.getKey().startsWith(method + MARK))
        .findFirst()
        .map(tick -> {
          String[] parts = tick.getKey().split(" ", 3);
          return new JobRun(tick.getValue(), Long.parseLong(parts[1]), parts[2]);
        });
  }
}
