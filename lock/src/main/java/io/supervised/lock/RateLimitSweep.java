package io.supervised.lock;

import io.supervised.spi.Sweep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Activates the passivated rate limits that have no reminder, so that they set the one that ends them. They were stored below
 * level 7. The sweep is repeated, because a restore can bring more of them, and it leaves whatever fails to the next round.
 * For one thread at a time.
 */
final class RateLimitSweep implements Sweep {

  /** Also precedes the first round, which would otherwise burden the start of the node. */
  private static final Duration BETWEEN_ROUNDS = Duration.ofHours(1);

  /** For each second, and at a time, so that calls do not have to compete with the sweep. */
  private static final int MAX_ACTIVATIONS = 20;

  private record Limit(Segment segment, String name) {}

  private final Queue<Segment> unread = new ArrayDeque<>();
  private final Queue<Limit> found = new ArrayDeque<>();
  private final Semaphore activations = new Semaphore(MAX_ACTIVATIONS);
  private Instant lastRound;

  RateLimitSweep(Instant start) {
    lastRound = start;
  }

  /** Activates some limits, reads one segment, or begins a round. */
  @Override
  public void proceed(Instant now, Supplier<List<Segment>> held) {
    if (!found.isEmpty()) {
      activateSome();
    } else if (!unread.isEmpty()) {
      Segment segment = unread.remove();
      segment.idleChildren().forEach(name -> found.add(new Limit(segment, name)));
    } else if (isRoundDue(now)) {
      lastRound = now;
      unread.addAll(held.get());
    }
  }

  /** A clock that is set back must not suspend the sweep. */
  private boolean isRoundDue(Instant now) {
    return Duration.between(lastRound, now).abs().compareTo(BETWEEN_ROUNDS) >= 0;
  }

  private void activateSome() {
    for (int begun = 0;
        begun < MAX_ACTIVATIONS && !found.isEmpty() && activations.tryAcquire();
        begun++) {
      Limit limit = found.remove();
      var _ = limit
          .segment()
          .activate(limit.name())
          .whenComplete((reply, failure) -> activations.release());
    }
  }
}
