package io.supervised.engine.node.recovery;

import io.supervised.SupervisedException;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.segment.hosting.HostedSegment;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Semaphore;

/**
 * Activates the passivated rate limits that have no reminder, so that they set the one that ends them. They were stored below
 * level 7. The sweep is repeated, because a restore can bring more of them, and it leaves whatever fails to the next round.
 * For one thread at a time.
 */
public final class RateLimitSweep {

  /** The period of {@link #proceed}. */
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Also precedes the first round, which would otherwise burden the start of the node. */
  private static final Duration BETWEEN_ROUNDS = Duration.ofHours(1);

  /** For each interval, and at a time, so that calls do not have to compete with the sweep. */
  private static final int MAX_ACTIVATIONS = 20;

  private final SegmentHost segments;
  private final ChildRegistry registry;
  private final InstantSource clock;
  private final Queue<HostedSegment> unread = new ArrayDeque<>();
  private final Queue<String> found = new ArrayDeque<>();
  private final Semaphore activations = new Semaphore(MAX_ACTIVATIONS);
  private Instant lastRound;

  public RateLimitSweep(SegmentHost segments, ChildRegistry registry, InstantSource clock) {
    this.segments = segments;
    this.registry = registry;
    this.clock = clock;
    this.lastRound = clock.instant();
  }

  /** Activates some limits, reads one segment, or begins a round. Blocks. */
  public void proceed() {
    if (segments.pause().isInEffect()) {
      return;
    }
    if (!found.isEmpty()) {
      activateSome();
    } else if (!unread.isEmpty()) {
      read(unread.remove());
    } else if (isRoundDue()) {
      lastRound = clock.instant();
      unread.addAll(segments.held());
    }
  }

  /** A clock that is set back must not suspend the sweep. */
  private boolean isRoundDue() {
    return Duration.between(lastRound, clock.instant()).abs().compareTo(BETWEEN_ROUNDS) >= 0;
  }

  private void read(HostedSegment segment) {
    if (segment.number == HeldSegments.LOCAL || !segment.mayWrite()) {
      return;
    }
    try {
      registry
          .listings()
          .in(segment.number, List.of(BeanNames.RATE_LIMITS))
          .forEach((key, entry) -> {
            if (isLimitWithoutReminder(entry)) {
              found.add(RegistryKey.name(key));
            }
          });
    } catch (SupervisedException unavailable) {
      EngineLog.LOG.debugf(
          unavailable, "the rate limits of segment %d are read in the next round", segment.number);
    }
  }

  private static boolean isLimitWithoutReminder(ChildEntry entry) {
    return entry.isPassivated()
        && entry.work().isNone()
        && entry
            .storedSpec()
            .filter(spec -> spec.bean().equals(BeanNames.RATE_LIMITS))
            .isPresent();
  }

  private void activateSome() {
    for (int begun = 0;
        begun < MAX_ACTIVATIONS && !found.isEmpty() && activations.tryAcquire();
        begun++) {
      String limit = found.remove();
      var unused = segments
          .change(limit, segment -> segment.wake(limit))
          .whenComplete((reply, failure) -> activations.release());
    }
  }
}
