package io.supervised.engine.child;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An {@code @Every} or {@code @Cron} method of one child. Wire format.
 *
 * @param last null if no run is known
 * @param next null if no run is scheduled
 * @param pausedSince null unless it is paused
 */
public record JobStatus(
    String child,
    String method,
    String schedule,
    boolean running,
    @Nullable JobRun last,
    @Nullable Instant next,
    @Nullable Instant pausedSince) {

  public boolean isPaused() {
    return pausedSince != null;
  }

  public boolean hasFailed() {
    return last != null && !last.failure().isEmpty();
  }
}
