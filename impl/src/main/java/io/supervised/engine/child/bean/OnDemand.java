package io.supervised.engine.child.bean;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Settings for children that start when they are called.
 *
 * @param names must match the whole name of a child, as it is known within its supervisor
 * @param idleTimeout how long a child may be idle before it stops; empty for no limit
 * @param passivates whether it is then passivated, so that the next call finds its state
 * @param maxActive the maximum number of active children per node, above which the least recently used are passivated
 * @param entity the type whose entities the children are, if any
 * @param expiry how long a passivated entity may be idle before it is terminated; empty for no limit
 */
public record OnDemand(
    Pattern names,
    Optional<Duration> idleTimeout,
    boolean passivates,
    int maxActive,
    Optional<EntityType> entity,
    Optional<Duration> expiry) {
  public static final Duration MAX_EXPIRY = Duration.ofDays(3_650);

  /** How long a child may be idle before it is deleted, whether or not it is passivated first; empty for no limit. */
  public Optional<Duration> deletionAfter() {
    return passivates ? expiry : idleTimeout;
  }

  /**
   * Whether the runs of an {@code @Every} method with this period count as use. That saves an activation for each run,
   * but must not keep a child from expiring.
   */
  public boolean staysActiveFor(Duration period) {
    return deletionAfter().isEmpty()
        && idleTimeout.filter(idle -> period.compareTo(idle) > 0).isEmpty();
  }

  /** Whether the number of active children is limited. */
  public boolean isLimited() {
    return maxActive < Integer.MAX_VALUE;
  }
}
