package io.supervised.engine.bean;

import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.Supervised;
import io.supervised.SupervisedException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * How the children of a bean are supervised, unless their specification says otherwise.
 *
 * @param shutdownTimeout how long they may take to stop; empty for what the node is configured with
 * @param keepOn what called methods may throw without being a crash
 * @param place where they belong among other children, if they do
 * @param rebalance whether they may be moved for the sake of balance
 * @param onDemand how children start that are called and are not there; empty if none does
 */
public record BeanPolicy(
    Restart restart,
    RestartLimit limit,
    Optional<Duration> shutdownTimeout,
    Set<Class<? extends Throwable>> keepOn,
    Optional<GroupPlace> place,
    RebalanceRule rebalance,
    Optional<OnDemand> onDemand) {

  /** Of a bean that says nothing. */
  public static final BeanPolicy DEFAULT = new BeanPolicy(
      Restart.PERMANENT,
      new RestartLimit(Supervised.UNLIMITED, Duration.ofSeconds(5)),
      Optional.empty(),
      Set.of());

  /** Standard interceptors reject calls with these exceptions. They are matched by name, because their APIs are optional. */
  private static final Set<String> REJECTIONS = Set.of(
      "io.quarkus.security.ForbiddenException",
      "io.quarkus.security.UnauthorizedException",
      "jakarta.validation.ConstraintViolationException",
      "org.eclipse.microprofile.faulttolerance.exceptions.FaultToleranceException");

  /** Of a bean whose children belong to no group. */
  public BeanPolicy(
      Restart restart,
      RestartLimit limit,
      Optional<Duration> shutdownTimeout,
      Set<Class<? extends Throwable>> keepOn) {
    this(
        restart,
        limit,
        shutdownTimeout,
        keepOn,
        Optional.empty(),
        RebalanceRule.WHEN_IDLE,
        Optional.empty());
  }

  public BeanPolicy {
    keepOn = Set.copyOf(keepOn);
  }

  /** The same in a group. */
  public BeanPolicy in(GroupPlace other) {
    return new BeanPolicy(
        restart, limit, shutdownTimeout, keepOn, Optional.of(other), rebalance, onDemand);
  }

  /** The same with another rule for moves. */
  public BeanPolicy moving(RebalanceRule other) {
    return new BeanPolicy(restart, limit, shutdownTimeout, keepOn, place, other, onDemand);
  }

  /** The same for children that start when they are called. */
  public BeanPolicy starting(OnDemand called) {
    return new BeanPolicy(
        restart, limit, shutdownTimeout, keepOn, place, rebalance, Optional.of(called));
  }

  /** Whether a called method that throws this ends its child; the end of a call to another child is no crash. */
  public boolean isCrash(Throwable thrown) {
    boolean unchecked = thrown instanceof RuntimeException || thrown instanceof Error;
    boolean ours = thrown instanceof SupervisedException;
    return unchecked
        && !ours
        && !isRejection(thrown.getClass())
        && keepOn.stream().noneMatch(kept -> kept.isInstance(thrown));
  }

  private static boolean isRejection(Class<?> thrown) {
    return REJECTIONS.contains(thrown.getName())
        || (thrown.getSuperclass() != null && isRejection(thrown.getSuperclass()));
  }
}
