package io.supervised.engine.segment.hosting;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.child.ChildPlan;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateWriter;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.registry.store.backend.TransactionalRows;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.RestartBackoff;
import io.supervised.engine.segment.StartRequest;
import io.supervised.engine.segment.group.ChildGroups;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/**
 * The configuration for hosting children, which a node has before it starts.
 *
 * @param beans by name
 * @param declared the children that start automatically, by segment
 * @param hashed the number of segments in the registry
 * @param homeOf the segment that a name belongs to unless it was placed elsewhere,
 *     {@link io.supervised.engine.core.state.HeldSegments#LOCAL} for a per-node child
 * @param groups the groups of children
 * @param supervisorOf the name of the supervisor in a child's name; empty if there is none
 * @param canRunHere whether a child may run on this node at all
 * @param arguments decodes the start arguments of a child
 * @param difference compares two specifications by value, and returns the existing one as text if they differ; never
 *     throws, and may run application code
 * @param backoff the backoff for restarts
 * @param tombstoneRetention the minimum time for which a tombstone is retained
 * @param stopTimeout how long a child may take to stop, unless its specification overrides it
 * @param maxQueuedCommands the maximum number of queued user operations
 * @param hasLocalStore whether each node stores entries in a directory of its own
 * @param rows those of a database store
 * @param identify as {@link io.supervised.engine.segment.SegmentEnvironment#identify}; may block
 */
public record SegmentPlan(
    Map<String, SupervisedBean> beans,
    Map<Integer, List<DeclaredChild>> declared,
    int hashed,
    ToIntFunction<String> homeOf,
    ChildGroups groups,
    UnaryOperator<String> supervisorOf,
    Predicate<StoredSpec> canRunHere,
    BiFunction<String, StoredSpec, List<Object>> arguments,
    BiFunction<StoredSpec, StoredSpec, Optional<String>> difference,
    RestartBackoff backoff,
    Duration tombstoneRetention,
    Duration stopTimeout,
    int maxQueuedCommands,
    boolean hasLocalStore,
    Optional<TransactionalRows> rows,
    BiFunction<String, Optional<StoredSpec>, Optional<DesiredState.Passivated>> identify) {

  private static final Duration MIN_STATE_WRITE_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The time for which a stopped segment is retained while its children's last states are replicated. It has a lower
   * bound: a stop timeout that suits the children may be too short for the data grid.
   */
  public static Duration stateWriteTimeout(Duration stopTimeout) {
    return stopTimeout.compareTo(MIN_STATE_WRITE_TIMEOUT) < 0
        ? MIN_STATE_WRITE_TIMEOUT
        : stopTimeout;
  }

  /** The plan for a child that is to start in a segment; this node must have its bean. */
  ChildPlan childPlan(StartRequest request, int segment, StateWriter state) {
    StoredSpec spec = request.spec();
    SupervisedBean bean = requireNonNull(beans.get(spec.bean()));
    Duration limit = spec.stopMillis() == StoredSpec.DEFAULT_STOP
        ? stopTimeout
        : Duration.ofMillis(spec.stopMillis());
    return new ChildPlan(
        request.child(),
        supervisorOf.apply(request.child()),
        segment,
        bean,
        request.index(),
        () -> arguments.apply(request.child(), spec),
        limit,
        state,
        request.ticks(),
        (OperationIds.isExplicitCreation(request.startId()) || request.succession() != null)
            && bean.entity().isPresent(),
        request.usedUntil(),
        request.replacedAt(),
        request.schedule());
  }

  List<DeclaredChild> declaredIn(int segment) {
    return declared.getOrDefault(segment, List.of());
  }

  /** The declaration of a child that starts automatically; empty if no bean declares it. */
  Optional<DeclaredChild> declaration(String child) {
    return declaredIn(homeOf.applyAsInt(child)).stream()
        .filter(each -> each.name().equals(child))
        .findFirst();
  }

  /** Empty for a child that the level 1 release has passivated, or that a bean of another node declares. */
  Optional<StoredSpec> specOf(String child, ChildEntry entry) {
    return entry.storedSpec().or(() -> declaration(child).map(DeclaredChild::spec));
  }

  /** The bean of a child, if this node has it. */
  Optional<SupervisedBean> bean(StoredSpec spec) {
    return Optional.ofNullable(beans.get(spec.bean()));
  }

  /** Whether this node has the bean, and its children are not activated on demand. */
  boolean neverPassivates(StoredSpec spec) {
    SupervisedBean bean = beans.get(spec.bean());
    return bean != null && bean.policy().onDemand().isEmpty();
  }
}
