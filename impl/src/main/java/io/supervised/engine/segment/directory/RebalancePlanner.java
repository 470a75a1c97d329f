package io.supervised.engine.segment.directory;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.PlannedMove;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.placement.BeanLabels;
import io.supervised.engine.segment.placement.ConstraintText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lists the moves that are in progress or held back by a limit: the difference between where children are and where
 * they should be.
 */
public record RebalancePlanner(Directory directory) {

  /** The planned moves, sorted by the full names of the children. */
  public List<PlannedMove> plan() {
    List<ChildInfo> children = directory.children();
    Set<Integer> pinnedSegments = children.stream()
        .filter(child ->
            directory.names().isPinned(child.bean()) && child.state() != ChildState.GIVEN_UP)
        .map(child -> directory.segmentOf(child.name()))
        .collect(Collectors.toSet());
    Plan plan = new Plan(pinnedSegments);
    return children.stream().flatMap(child -> plan.move(child).stream()).toList();
  }

  /** Whether each segment is at its destination, so that a newly started child will not move soon. */
  public boolean isBalanced() {
    State now = directory.state().get();
    return now.destinations().entrySet().stream()
        .allMatch(
            wanted -> now.routes().holder(wanted.getKey()).equals(Optional.of(wanted.getValue())));
  }

  /** The plan for one snapshot of the cluster state. */
  private final class Plan {

    private final State now = directory.state().get();
    private final Set<Integer> pinnedSegments;
    private final Map<Integer, NodeId> wanted = now.destinations();
    private final Map<NodeId, Map<Integer, NodeId>> destinationsWithoutNode = new HashMap<>();

    Plan(Set<Integer> pinnedSegments) {
      this.pinnedSegments = pinnedSegments;
    }

    Optional<PlannedMove> move(ChildInfo child) {
      int segment = directory.segmentOf(child.name());
      if (segment == HeldSegments.LOCAL) {
        return Optional.empty();
      }
      Member from = now.routes().holder(segment).flatMap(now::member).orElse(null);
      Member to = Optional.ofNullable(wanted.get(segment)).flatMap(now::member).orElse(null);
      return from == null || to == null || from.equals(to) || stays(segment, from)
          ? Optional.empty()
          : Optional.of(new PlannedMove(
              child.name(), from.asNode(), to.asNode(), reason(child, segment, from, to)));
    }

    private boolean stays(int segment, Member holder) {
      return pinnedSegments.contains(segment) && !now.isLeavingOrDraining(holder.id());
    }

    private String reason(ChildInfo child, int segment, Member from, Member to) {
      if (now.isDraining(from.id())) {
        return "node '" + from.name() + "' is drained";
      } else if (now.isLeaving(from.id())) {
        return "node '" + from.name() + "' is leaving";
      }
      return directory
          .specOf(child.name())
          .map(StoredSpec::constraint)
          .flatMap(ConstraintText::effective)
          .map(where -> "it is constrained to run " + BeanLabels.text(where))
          .orElseGet(() -> isShare(segment, from, to)
              ? "node '" + to.name() + "' has joined and receives its share"
              : "its name hashes to node '" + to.name() + "'");
    }

    /** Whether the segment would stay if its destination node were not a member. */
    private boolean isShare(int segment, Member from, Member to) {
      Map<Integer, NodeId> without =
          destinationsWithoutNode.computeIfAbsent(to.id(), now::destinationsWithout);
      return from.id().equals(without.get(segment));
    }
  }
}
