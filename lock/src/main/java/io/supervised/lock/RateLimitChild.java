package io.supervised.lock;

import io.supervised.AfterRestore;
import io.supervised.ChildContext;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.spi.Coordination;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * <b>Internal:</b> the child that counts the permits of one rate limit. Applications use {@link RateLimits}. The names
 * of its kept fields and the signatures of its methods are wire format. All times are in nanoseconds.
 *
 * <p>It is not pipelined, because the permits that it granted during a slow write would reach their callers together.
 */
@Coordination
@Supervised(
    name = RateLimitChild.BEAN,
    onDemand = true,
    names = RateLimitChild.BEAN + "-.+",
    passivateAfter = "PT10M",
    durability = Durability.EACH_CALL)
public class RateLimitChild {

  static final String BEAN = "supervisedRateLimit";

  /** The grants of one slice of the period share an entry, so the state is small at any rate. */
  private static final int SLICES = 50;

  /** Bounds the delay that callers cause who are given a time and never return. */
  private static final long MAX_SPREAD = TimeUnit.MINUTES.toNanos(5);

  /** How long a limit outlasts its periods, so that one in occasional use is not created for each permit. */
  private static final long LINGER = TimeUnit.MINUTES.toNanos(1);

  /** The name and the message of the only reminder. */
  private static final String END = "end";

  /** A number of permits, of which the last was granted at that time since 1970. */
  record Grants(long time, int count) {}

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  /** The recent grants for each period, the oldest first. */
  @Keep
  private Map<Long, List<Grants>> byPeriod = new HashMap<>();

  /** When the last refused caller of each period should return. It is not kept, so a refusal writes nothing. */
  private final Map<Long, Long> lastReturns = new HashMap<>();

  /** Takes a permit and returns 0, or returns the time until one is free. */
  long acquire(int permits, long period) {
    long now = now();
    List<Grants> recent = byPeriod.computeIfAbsent(period, first -> new ArrayList<>());
    // The clock of the previous node may have been ahead.
    recent.replaceAll(grants -> grants.time() > now ? new Grants(now, grants.count()) : grants);
    long taken = 0;
    for (int at = recent.size() - 1; at >= 0 && recent.get(at).time() + period > now; at--) {
      taken += recent.get(at).count();
      if (taken >= permits) {
        return recent.get(at).time() + period - now;
      }
    }
    grant(recent, now, period);
    forgetUnusedPeriods(now);
    return 0;
  }

  /** Takes a permit and returns 0, or returns a delay that ends after those of the callers who were refused before. */
  long acquireOrDefer(int permits, long period) {
    long untilFree = acquire(permits, period);
    if (untilFree == 0) {
      return 0;
    }
    long now = now();
    // A little slower than the rate, or a caller who returns late would displace a punctual one.
    long spread =
        lastReturns.getOrDefault(period, 0L) + (period + period / 20) / permits - (now + untilFree);
    long delay = untilFree + (spread > Math.max(MAX_SPREAD, 2 * period) ? 0 : Math.max(0, spread));
    lastReturns.put(period, now + delay);
    return delay;
  }

  /** Also runs for a new limit. One that was stored without the reminder gets it at its next use. */
  @AfterRestore
  void scheduleEnd() {
    self.remind(END, Duration.ofNanos(byPeriod.isEmpty() ? LINGER : untilEnd()), END);
  }

  /** A request that arrives during the termination waits, and then reaches a new limit. */
  @Receive
  void endIfUnused(String reminder) {
    long left = untilEnd();
    if (left > 0) {
      self.remind(END, Duration.ofNanos(left), END);
    } else {
      supervisor.terminateChild(self.name());
    }
  }

  private long untilEnd() {
    long end = byPeriod.entrySet().stream()
        .flatMapToLong(each ->
            each.getValue().stream().mapToLong(grants -> grants.time() + each.getKey() + LINGER))
        .max()
        .orElse(0);
    return Math.max(0, end - now());
  }

  private void grant(List<Grants> recent, long now, long period) {
    Grants last = recent.isEmpty() ? new Grants(0, 0) : recent.get(recent.size() - 1);
    long slice = period / SLICES;
    if (last.time() / slice == now / slice && last.count() > 0) {
      recent.set(recent.size() - 1, new Grants(now, last.count() + 1));
    } else {
      recent.add(new Grants(now, 1));
    }
    recent.removeIf(grants -> grants.time() + period <= now);
    if (now - last.time() > 2 * period) {
      lastReturns.remove(period); // the refused callers have not returned
    }
  }

  private void forgetUnusedPeriods(long now) {
    byPeriod
        .entrySet()
        .removeIf(each ->
            each.getValue().stream().allMatch(grants -> now - grants.time() > 2 * each.getKey()));
    lastReturns.keySet().retainAll(byPeriod.keySet());
  }

  private long now() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, self.now());
  }
}
