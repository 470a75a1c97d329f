package io.supervised.engine.child.timer;

import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.bean.CronMethod;
import io.supervised.engine.child.bean.TimerPause;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A run of an {@code @Every} method that a leaving node or a passivation has left to the next activation. It is recorded among the ticks
 * of the child's entry, under two keys that are a stored format. Thread-safe.
 */
public record OwedRun(HostedChild child, String method) {

  private static final String DUE = "#due";
  private static final String BEGUN = "#begun";

  /** When the run of a passivated child is due, unless the method is paused. */
  public static Optional<Instant> nextOf(String method, Map<String, Instant> ticks) {
    return dueIn(ticks, method).filter(due -> TimerPause.since(ticks, method).isEmpty());
  }

  /** Whether the ticks leave a run of any method to the next activation, as a waiting cron tick does too. */
  public static boolean isIn(Map<String, Instant> ticks) {
    return CronMethod.hasWaitingTick(ticks)
        || ticks.keySet().stream()
            .anyMatch(key -> key.endsWith(DUE)
                && dueIn(ticks, key.substring(0, key.length() - DUE.length())).isPresent());
  }

  /** Completes with whether all members know. An entry accepts only a time that follows the previous one. */
  CompletionStage<Boolean> record(Instant time) {
    Instant due = time.truncatedTo(ChronoUnit.MILLIS); // as the entry stores it
    Instant last = child.plan().ticks().get().getOrDefault(method + DUE, Instant.MIN);
    return child.recordTick(
        method + DUE,
        due.isAfter(last.plusMillis(1)) || !CronMethod.isPlausibleTick(last, due)
            ? due
            : last.plusMillis(1));
  }

  /** Repeats the recorded time, so that the clocks of the nodes need not agree. */
  void settle() {
    due().ifPresent(due -> {
      var _ = child.recordTick(method + BEGUN, due);
    });
  }

  Optional<Instant> due() {
    return dueIn(child.plan().ticks().get(), method);
  }

  private static Optional<Instant> dueIn(Map<String, Instant> ticks, String method) {
    return Optional.ofNullable(ticks.get(method + DUE))
        .filter(due -> !due.equals(ticks.get(method + BEGUN)));
  }
}
