package io.supervised.engine.segment.command;

import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.placement.BeanLabels;
import io.supervised.engine.segment.placement.ConstraintText;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.engine.segment.placement.ReleaseVisit;
import io.supervised.engine.segment.placement.Releases;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Returns the children that a rollout has displaced, once the cluster has one release. Their placement groups have only a few segments,
 * and keep even passivated children in memory. {@link #check} is called by one thread.
 */
public final class RolloutEnd {

  /** The period of {@link #check}. */
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The checks for which the members must be unchanged, so that a node which only restarts causes no moves. */
  private static final int QUIET_CHECKS = 5;

  /** After a scan without a move, the next one finds children that were busy, or have been created again in a group. */
  private static final int CHECKS_PER_SCAN = 20;

  private static final int MAX_IN_FLIGHT = 8;

  /** A child whose call has run for this long moves later. */
  private static final Duration LONG_CALL = Duration.ofSeconds(1);

  private final Supplier<State> state;
  private final PlacementOptions placement;
  private final ReleaseMoves moves;
  private final ChildHost host;
  private final Executor executor;
  private final Queue<String> displaced = new ConcurrentLinkedQueue<>();
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
  private final AtomicBoolean hasMoved = new AtomicBoolean();
  private List<Member> members = List.of();
  private long quiet;

  public RolloutEnd(
      Supplier<State> state,
      PlacementOptions placement,
      ChildOperations operations,
      ChildHost host,
      Executor executor) {
    this.state = state;
    this.placement = placement;
    this.moves = new ReleaseMoves(operations);
    this.host = host;
    this.executor = executor;
  }

  /**
   * To be called periodically. Blocks.
   *
   * @param placed lists this node's children in some segments of placement groups
   */
  public void check(Function<IntPredicate, Map<String, ChildEntry>> placed) {
    try {
      scan(placed);
    } catch (RuntimeException unavailable) {
      OperationLog.LOG.debug("the displaced children are listed later", unavailable);
    }
  }

  private void scan(Function<IntPredicate, Map<String, ChildEntry>> placed) {
    State now = state.get();
    quiet = now.hasQuorum() && members.equals(now.members()) ? quiet + 1 : 0;
    members = now.members();
    if (quiet < QUIET_CHECKS || !hasOneRelease()) {
      displaced.clear();
    } else if (displaced.isEmpty()
        && inFlight.availablePermits() == MAX_IN_FLIGHT
        && (hasMoved.getAndSet(false) || quiet % CHECKS_PER_SCAN == QUIET_CHECKS)) {
      placed
          .apply(segment -> isTemporary(moves.operations().placedStart().inherited(segment)))
          .forEach((child, entry) -> entry
              .storedSpec()
              .filter(spec -> !entry.isGivenUp() && !BeanLabels.lacks(now.self(), spec.bean()))
              .ifPresent(spec -> displaced.add(child)));
      proceed();
    }
  }

  private boolean hasOneRelease() {
    return Releases.newestFirst(members.stream().filter(placement::isEligible).toList())
            .size()
        == 1;
  }

  private static boolean isTemporary(String constraint) {
    return ConstraintText.read(constraint).filter(ReleaseVisit::isTemporary).isPresent();
  }

  private void proceed() {
    while (!displaced.isEmpty() && inFlight.tryAcquire()) {
      var _ = CompletableFuture.completedFuture(Optional.ofNullable(displaced.poll()))
          .thenComposeAsync(
              child ->
                  child.flatMap(this::moveBack).orElse(CompletableFuture.completedFuture(null)),
              executor)
          .whenCompleteAsync(
              (reply, failure) -> {
                if (failure != null) {
                  OperationLog.LOG.debug("a child returns to its place later", failure);
                } else if (reply != null) {
                  hasMoved.set(true);
                }
                inFlight.release();
                proceed();
              },
              executor);
    }
  }

  /** Reads the constraint again, because a user may have moved the child since. Empty if the child stays for now. */
  private Optional<CompletableFuture<?>> moveBack(String child) {
    return host.find(child)
            .filter(live -> live.mustStay(LONG_CALL, Duration.ZERO))
            .isPresent()
        ? Optional.empty()
        : moves
            .movableConstraint(child)
            .filter(constraint -> isTemporary(constraint) && !moves.hasNeighbours(child))
            .map(constraint -> moves.moveBack(child, constraint));
  }
}
