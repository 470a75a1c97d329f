package io.supervised.engine.segment.directory;

import io.supervised.ChildInfo;
import io.supervised.ClusterNode;
import io.supervised.Constraint;
import io.supervised.Constraint.OnlyOn;
import io.supervised.Explanation;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.placement.BeanLabels;
import io.supervised.engine.segment.placement.ConstraintText;
import io.supervised.engine.segment.placement.FitLabels;
import io.supervised.engine.segment.placement.PlacementGroups;
import io.supervised.engine.segment.placement.PlacementOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains the placement of a child. */
public record PlacementExplainer(
    Directory directory, RouteHistory history, PlacementOptions options) {

  public Explanation explain(String name) {
    State now = directory.state().get();
    Optional<ChildInfo> child = directory.find(name);
    Optional<ClusterNode> holder = directory.nodeFor(name);
    int segment = directory.segmentOf(name);
    if (segment == HeldSegments.LOCAL) {
      String node = String.valueOf(directory.names().nodeIn(name));
      List<ClusterNode> candidates = holder.map(List::of).orElse(List.of());
      String why = "it is the everyNode child of node '" + node + "'"
          + (holder.isEmpty() ? ", which is not a member" : "");
      return new Explanation(name, segment, holder, candidates, List.of(), child, why);
    }
    Optional<StoredSpec> spec = directory.specOrDeclaration(name);
    Optional<String> bean = spec.map(StoredSpec::bean);
    Optional<String> stored = spec.map(StoredSpec::constraint);
    Optional<Constraint> constraint = stored.flatMap(ConstraintText::read);
    Optional<Constraint> effective = stored.flatMap(ConstraintText::effective);
    List<ClusterNode> candidates = candidates(now, segment, effective, bean);
    String reason = why(now, segment, holder.orElse(null), candidates, constraint, effective)
        + (candidates.isEmpty() ? missingLabels(now, bean, effective) : "")
        + moveCondition(now, holder, candidates, child)
        + (directory.passivated().contains(name)
            ? "; the child is passivated until its next call"
            : "");
    return new Explanation(name, segment, holder, candidates, history.of(segment), child, reason);
  }

  /** A move for rebalancing interrupts no work, and some beans disable it. */
  private String moveCondition(
      State now,
      Optional<ClusterNode> holder,
      List<ClusterNode> candidates,
      Optional<ChildInfo> child) {
    boolean movePending = !candidates.isEmpty() && !candidates.get(0).equals(holder.orElse(null));
    boolean forRebalancing = now.members().stream()
        .filter(member -> holder.equals(Optional.of(member.asNode())))
        .anyMatch(member -> !now.isLeavingOrDraining(member.id()));
    if (!movePending || !forRebalancing) {
      return "";
    }
    return child.map(ChildInfo::bean).filter(directory.names()::isPinned).isPresent()
        ? ", but its bean disables rebalancing"
        : ", as soon as its segment is idle";
  }

  /** The node that the placement prefers, then the others that are eligible and satisfy the constraint. */
  private List<ClusterNode> candidates(
      State now, int segment, Optional<Constraint> constraint, Optional<String> bean) {
    NodeId preferred = now.destinations().get(segment);
    List<ClusterNode> candidates = new ArrayList<>();
    for (Member member : now.members()) {
      if (options.isEligible(member)
          && satisfies(constraint, member)
          && bean.filter(its -> FitLabels.isUnfit(member.labels(), its)).isEmpty()) {
        candidates.add(member.id().equals(preferred) ? 0 : candidates.size(), member.asNode());
      }
    }
    return candidates;
  }

  private static boolean satisfies(Optional<Constraint> constraint, Member member) {
    return constraint
        .map(where ->
            PlacementGroups.suits(BeanLabels.required(where), member.name(), member.labels()))
        .orElse(true);
  }

  private static String why(
      State now,
      int segment,
      @Nullable ClusterNode holder,
      List<ClusterNode> candidates,
      Optional<Constraint> constraint,
      Optional<Constraint> effective) {
    StringBuilder why = new StringBuilder("the name belongs to segment ").append(segment);
    constraint.ifPresent(
        where -> why.append(", because it is constrained to run ").append(BeanLabels.text(where)));
    effective
        .filter(where -> !constraint.equals(effective))
        .ifPresent(
            where -> why.append(", which is constrained to run ").append(BeanLabels.text(where)));
    if (holder == null) {
      why.append("; the segment currently has no owner");
    } else {
      why.append("; node '").append(holder.name()).append("' owns the segment");
    }
    if (candidates.isEmpty()) {
      why.append(", and no member may run it").append(missing(now, effective));
    } else if (candidates.get(0).equals(holder)) {
      why.append(", which matches the placement");
    } else {
      why.append("; the placement moves it to node '")
          .append(candidates.get(0).name())
          .append("'");
    }
    if (!now.hasQuorum()) {
      why.append("; this node has no quorum, so this information may be stale");
    }
    return why.toString();
  }

  /** The labels that the child's bean requires, or else the bean of the child that it runs near. */
  private static String missingLabels(
      State now, Optional<String> bean, Optional<Constraint> effective) {
    return Stream.concat(bean.stream(), effective.flatMap(FitLabels::beanIn).stream())
        .flatMap(each -> FitLabels.required(now.members(), each)
            .map(labels -> "; it waits for a node with the labels " + labels + ", which bean '"
                + each + "' requires")
            .stream())
        .findFirst()
        .orElse("");
  }

  private static String missing(State now, Optional<Constraint> effective) {
    return effective.orElse(null) instanceof OnlyOn only
            && now.memberNamed(only.node()).isEmpty()
        ? "; it waits for node '" + only.node() + "', which is not a member"
        : "";
  }
}
