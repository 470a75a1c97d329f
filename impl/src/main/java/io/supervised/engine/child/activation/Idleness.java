package io.supervised.engine.child.activation;

import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.delivery.ChildLedger;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Tells whether an activation is in use, and so whether it may be passivated. Thread-safe. */
public record Idleness(LiveChild child, ChildHost host) {

  /** Whether it is running and has reached the idle limit of its bean. */
  public boolean isIdleTimeoutReached() {
    // The ledger comes last, because it costs most, and all children are asked periodically.
    return untilTimeout(unusedSince())
            .filter(left -> left.isNegative() || left.isZero())
            .isPresent()
        && !hasDueDelivery();
  }

  /** The time until it is passivated or ends if it stays idle; empty if it is not idle, or has no limit. */
  Optional<Duration> untilIdleTimeout() {
    return untilTimeout(idleSince());
  }

  private Optional<Duration> untilTimeout(OptionalLong since) {
    if (since.isEmpty()) {
      return Optional.empty();
    }
    long idle = host.timerClock().nanoTime() - since.getAsLong();
    Optional<Duration> limit = child
        .bean()
        .policy()
        .onDemand()
        .flatMap(OnDemand::idleTimeout)
        .map(timeout -> timeout.minusNanos(idle))
        .map(this::postponedByKeys)
        .filter(left -> left.isPositive() || !waitsForTask());
    Optional<Duration> end = child.life().untilEnd(idle);
    return end.isEmpty() || (limit.isPresent() && limit.get().compareTo(end.get()) < 0)
        ? limit
        : end;
  }

  /** A task ends with its activation. A child that has terminated itself runs none. */
  private boolean waitsForTask() {
    return child.timers().hasTasks() && !child.isTerminating();
  }

  /** A child that cannot be passivated stays active for its idempotency keys. They are read only once its idle time is over. */
  private Duration postponedByKeys(Duration left) {
    return child.bean().passivates() || left.compareTo(Duration.ZERO) > 0
        ? left
        : child.life().postponedByKeys(left);
  }

  /** When it was last used, by {@code TimerClock.nanoTime}; empty if it is busy, holds a resource or does not run. */
  public OptionalLong idleSince() {
    return hasDueDelivery() ? OptionalLong.empty() : unusedSince();
  }

  /** As {@link #idleSince}, but also while a due reminder waits for its slot, which it can do in the passivated child. */
  public OptionalLong idleOrWaitingSince() {
    boolean mayLeave = !hasDueDelivery()
        || (!child.isTerminating()
            && child.currentLedger().backlog().outgoing() == 0
            && !hasLocalWork()
            && child.slotRequest().isWaiting());
    return mayLeave ? unusedSince() : OptionalLong.empty();
  }

  private OptionalLong unusedSince() {
    return child.isRunning()
            && child.resources().isEmpty()
            && (child.parts().isEmpty() || child.parts().stream().noneMatch(ActivationPart::isBusy))
        ? child.calls().idleSince()
        : OptionalLong.empty();
  }

  public boolean hasDueDelivery() {
    return child.usedLedger().filter(ChildLedger::keepsChildActive).isPresent();
  }

  /** Whether it has work that ends with this activation. */
  public boolean hasLocalWork() {
    return child.timers().hasPendingWork() || host.workLoop(child.bean()).isPresent();
  }
}
