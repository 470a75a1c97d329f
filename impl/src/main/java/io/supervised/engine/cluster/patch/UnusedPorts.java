package io.supervised.engine.cluster.patch;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jgroups.Address;

/**
 * The local ports that have long refused connections. MERGE3 would try each of them every second, although a node that starts there connects by
 * itself. Thread-safe.
 *
 * <p>Can be removed once TCPPING backs off from addresses that refuse connections.
 */
final class UnusedPorts {

  /** How long a port must have refused, and how long it is then left alone. */
  static final Duration PAUSE = Duration.ofSeconds(20);

  private record Refusals(long first, long last) {}

  private final Map<Address, Refusals> refusals = new ConcurrentHashMap<>();
  private final LongSupplier clock;

  /** The clock is monotonic, in nanoseconds. */
  UnusedPorts(LongSupplier clock) {
    this.clock = clock;
  }

  void refused(Address port) {
    long now = clock.getAsLong();
    refusals.merge(port, new Refusals(now, now), (old, next) -> new Refusals(old.first(), now));
  }

  void inUse(Address port) {
    refusals.remove(port);
  }

  boolean skips(Address port) {
    Refusals known = refusals.get(port);
    return known != null
        && known.last() - known.first() >= PAUSE.toNanos()
        && clock.getAsLong() - known.last() < PAUSE.toNanos();
  }
}
