package io.supervised.engine.child;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An {@code @Every} or {@code @Cron} method of one child. Wire format.
 *
 * @param last null if no run is known
 * @param next null if no run is scheduled
 */
public record JobStatus(
    String child,
    String method,
    String schedule,
    boolean running,
    @Nullable JobRun last,
    @Nullable Instant next) {

  public boolean hasFailed() {
    return last != null && !last.failure().isEmpty();
  }
}
