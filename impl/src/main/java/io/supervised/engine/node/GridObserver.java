package io.supervised.engine.node;

import io.supervised.engine.cluster.ClusterEvents;
import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Placement;
import io.supervised.engine.core.replica.RejoinRule;
import io.supervised.engine.core.replica.RejoinRule.Verdict;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.segment.hosting.SegmentMaintenance;
import io.supervised.engine.segment.placement.PlacementFeed;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Passes the changes of the data grid to the components of a node, and tells the data grid which returning nodes need no merge. Thread-safe. */
final class GridObserver implements ClusterEvents {

  private final Supplier<State> stateNow;
  private final ChildRegistry registry;
  private final PlacementFeed placement;
  private final SegmentMaintenance segments;
  private final RejoinRule rejoins = new RejoinRule();
  private volatile Optional<Problem> merging = Optional.empty();

  GridObserver(
      Supplier<State> stateNow,
      ChildRegistry registry,
      PlacementFeed placement,
      SegmentMaintenance segments) {
    this.stateNow = stateNow;
    this.registry = registry;
    this.placement = placement;
    this.segments = segments;
  }

  void onState(State state) {
    rejoins.observe(state);
  }

  @Override
  public void gridChanged(Placement hash, GridView grid) {
    merging = grid.members().isEmpty()
        ? merging.or(() ->
            Optional.of(new Problem("grid-merging", ClusterLog.LOG.merging(), 1, Instant.now())))
        : Optional.empty();
    placement.gridChanged(hash, grid);
    segments.gridChanged(grid);
  }

  /** A returning node may have the last replica of a lost segment. */
  @Override
  public Verdict verdict() {
    Verdict verdict = rejoins.verdict(stateNow.get());
    return registry.guard().lost().isEmpty()
        ? verdict
        : new Verdict(verdict.isCurrent(), Set.of(), verdict.acquainted(), verdict.outlived());
  }

  /** Present while a merge blocks writes. */
  Optional<Problem> problem() {
    return merging;
  }
}
