package io.supervised.engine.child.timer;

import io.supervised.engine.child.HostedChild;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A run of an {@code @Every} method that a leaving node has left to the next activation. It is recorded among the ticks
 * of the child's entry, under two keys that are a stored format. Thread-safe.
 */
record OwedRun(HostedChild child, String method) {

  void record(Instant now) {
    var _ = child.recordTick(dueKey(), now);
  }

  boolean exists() {
    return since().isPresent();
  }

  /** Repeats the recorded time, so that the clocks of the nodes need not agree. */
  void settle() {
    since().ifPresent(due -> {
      var _ = child.recordTick(begunKey(), due);
    });
  }

  private Optional<Instant> since() {
    Map<String, Instant> ticks = child.plan().ticks().get();
    return Optional.ofNullable(ticks.get(dueKey()))
        .filter(due -> !due.equals(ticks.get(begunKey())));
  }

  private String dueKey() {
    return method + "#due";
  }

  private String begunKey() {
    return method + "#begun";
  }
}
