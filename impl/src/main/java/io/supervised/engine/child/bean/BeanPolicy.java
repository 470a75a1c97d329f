package io.supervised.engine.child.bean;

import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.Supervised;
import io.supervised.SupervisedException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The supervision policy for the children of a bean, unless their specification overrides it.
 *
 * @param shutdownTimeout how long they may take to stop; empty for the node's setting
 * @param keepOn the exceptions that called methods may throw without crashing the child
 * @param groupPosition their position in a group, if any
 * @param rebalance whether they may be moved for rebalancing
 * @param onDemand the settings for starting an absent child when it is called; empty if that is disabled
 * @param labels the labels of the nodes on which they run
 */
public record BeanPolicy(
    Restart restart,
    RestartLimit limit,
    Optional<Duration> shutdownTimeout,
    Set<Class<? extends Throwable>> keepOn,
    Optional<GroupPosition> groupPosition,
    RebalanceRule rebalance,
    Optional<OnDemand> onDemand,
    NodeLabels labels) {

  /** The policy of a bean that declares no settings. */
  public static final BeanPolicy DEFAULT = new BeanPolicy(
      Restart.PERMANENT,
      new RestartLimit(Supervised.UNLIMITED, Duration.ofSeconds(5)),
      Optional.empty(),
      Set.of(),
      Optional.empty(),
      RebalanceRule.WHEN_IDLE,
      Optional.empty(),
      NodeLabels.NONE);

  /** Standard interceptors reject calls with these exceptions. They are matched by name, because their APIs are optional. */
  private static final Set<String> REJECTIONS = Set.of(
      "io.quarkus.security.ForbiddenException",
      "io.quarkus.security.UnauthorizedException",
      "jakarta.validation.ConstraintViolationException",
      "org.eclipse.microprofile.faulttolerance.exceptions.FaultToleranceException");

  public BeanPolicy {
    keepOn = Set.copyOf(keepOn);
  }

  /** Returns a copy for children that start on demand. */
  public BeanPolicy withOnDemand(OnDemand settings) {
    return new BeanPolicy(
        restart,
        limit,
        shutdownTimeout,
        keepOn,
        groupPosition,
        rebalance,
        Optional.of(settings),
        labels);
  }

  /** Whether this exception from a called method crashes the child. A failed call to another child is not a crash. */
  public boolean isCrash(Throwable thrown) {
    return crashesOn(thrown.getClass());
  }

  /** As {@link #isCrash}, for the class of an exception. */
  public boolean crashesOn(Class<?> thrown) {
    boolean unchecked =
        RuntimeException.class.isAssignableFrom(thrown) || Error.class.isAssignableFrom(thrown);
    boolean fromEngine = SupervisedException.class.isAssignableFrom(thrown);
    return unchecked
        && !fromEngine
        && !isRejection(thrown)
        && keepOn.stream().noneMatch(kept -> kept.isAssignableFrom(thrown));
  }

  private static boolean isRejection(Class<?> thrown) {
    return REJECTIONS.contains(thrown.getName())
        || (thrown.getSuperclass() != null && isRejection(thrown.getSuperclass()));
  }
}
