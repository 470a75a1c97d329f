package io.supervised.engine.segment.directory;

import io.supervised.ClusterNode;
import io.supervised.Explanation.Move;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.state.SegmentRoutes;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The most recent changes of each segment's holder, as this node has observed them. Thread-safe. */
public final class RouteHistory {

  private static final int MAX_MOVES = 8;

  private final int segments;
  private final Supplier<Instant> clock;
  private final Map<Integer, Deque<Move>> moves = new HashMap<>();
  private SegmentRoutes last = SegmentRoutes.NONE;

  public RouteHistory(int segments, Supplier<Instant> clock) {
    this.segments = segments;
    this.clock = clock;
  }

  public synchronized void update(State state) {
    SegmentRoutes routes = state.routes();
    if (routes.equals(last)) {
      return;
    }
    for (int segment = 0; segment < segments; segment++) {
      if (!routes.holder(segment).equals(last.holder(segment))) {
        Optional<ClusterNode> to =
            routes.holder(segment).flatMap(state::member).map(Member::asNode);
        remember(segment, new Move(clock.get(), to));
      }
    }
    last = routes;
  }

  /**
   * The holder of a segment before the given node, or the last holder if that node does not hold it yet; empty if none
   * is known.
   */
  public Optional<ClusterNode> before(int segment, ClusterNode node) {
    List<Optional<ClusterNode>> holders =
        new ArrayList<>(of(segment).stream().map(Move::to).toList());
    if (!holders.isEmpty() && holders.get(holders.size() - 1).equals(Optional.of(node))) {
      holders.remove(holders.size() - 1);
    }
    return holders.stream().flatMap(Optional::stream).reduce((earlier, later) -> later);
  }

  private void remember(int segment, Move move) {
    Deque<Move> known = moves.computeIfAbsent(segment, none -> new ArrayDeque<>());
    if (known.size() == MAX_MOVES) {
      known.removeFirst();
    }
    known.addLast(move);
  }

  synchronized List<Move> of(int segment) {
    Deque<Move> known = moves.get(segment);
    return known == null ? List.of() : List.copyOf(known);
  }
}
