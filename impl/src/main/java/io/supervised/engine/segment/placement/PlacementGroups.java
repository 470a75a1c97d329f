package io.supervised.engine.segment.placement;

import io.supervised.Constraint;
import io.supervised.Constraint.OnNode;
import io.supervised.Constraint.OnlyOn;
import io.supervised.Constraint.WithLabels;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.Placement;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes where segments should be. Hashed segments follow the consistent hash; each constraint that a child uses has
 * a few segments of its own, which follow the constraint. All are placed on eligible nodes only. A pure function of the
 * members.
 *
 * @param hash places the hashed segments
 * @param hashed the number of hashed segments; those of the groups are numbered from there
 * @param constraints of the groups, in the order of their segments; null for one that this version does not know
 */
public record PlacementGroups(
    Placement hash, int hashed, List<@Nullable Constraint> constraints, Predicate<Member> eligible)
    implements Placement {

  /** The number of segments in a group, and so the number of nodes over which it can be spread. */
  static final int SEGMENTS_IN_GROUP = 8;

  /** The maximum number of distinct constraints. */
  public static final int MAX_GROUPS = 128;

  /** The total number of segments. */
  public static int segments(int hashed) {
    return hashed + MAX_GROUPS * SEGMENTS_IN_GROUP;
  }

  /** The segment of a name in a group. */
  public static int segment(int hashed, int group, String name) {
    return hashed + group * SEGMENTS_IN_GROUP + Math.floorMod(name.hashCode(), SEGMENTS_IN_GROUP);
  }

  /** The group that a segment beyond those of the hash belongs to. */
  public static int group(int hashed, int segment) {
    return (segment - hashed) / SEGMENTS_IN_GROUP;
  }

  @Override
  public Map<Integer, NodeId> among(List<Member> members) {
    return among(members, List.of());
  }

  @Override
  public Map<Integer, NodeId> among(List<Member> members, List<Member> spared) {
    List<Member> candidates = members.stream().filter(eligible).toList();
    List<Member> last = spared.stream().filter(eligible).toList();
    Map<Integer, NodeId> owners = reassignIneligible(hash.among(members), candidates);
    for (int group = 0; group < constraints.size(); group++) {
      Constraint constraint = constraints.get(group);
      for (int i = 0; i < SEGMENTS_IN_GROUP && constraint != null; i++) {
        int segment = hashed + group * SEGMENTS_IN_GROUP + i;
        if (matchesAny(constraint, candidates) || !matchesAny(constraint, last)) {
          owner(constraint, segment, candidates, owners)
              .ifPresent(node -> owners.put(segment, node));
        }
      }
    }
    return owners;
  }

  /**
   * The groups of visits outlive a rollout, so the next one finds them on the nodes of the wrong release. The group of a bean's labels
   * runs nothing on a node that lacks them.
   */
  @Override
  public boolean isMisplaced(int segment, Member holder, List<Member> members) {
    int group = group(hashed, segment);
    Constraint constraint =
        segment < hashed || group >= constraints.size() ? null : constraints.get(group);
    if (constraint != null && FitLabels.beanIn(constraint).isPresent()) {
      return !suits(constraint, holder.name(), holder.labels())
          && matchesAny(constraint, members.stream().filter(eligible).toList());
    }
    return constraint != null
        && ReleaseVisit.rankIn(constraint).stream()
            .flatMap(rank ->
                ReleaseVisit.membersOf(rank, members.stream().filter(eligible).toList()).stream())
            .anyMatch(member -> Releases.newestFirst(List.of(member, holder)).size() > 1);
  }

  /**
   * Reassigns the segments of ineligible nodes one by one. A hash computed without those nodes would be a different one
   * each time that a node joins or leaves.
   */
  private static Map<Integer, NodeId> reassignIneligible(
      Map<Integer, NodeId> hashed, List<Member> candidates) {
    Set<NodeId> ids = candidates.stream().map(Member::id).collect(Collectors.toSet());
    Map<Integer, NodeId> owners = new TreeMap<>();
    hashed.forEach((segment, node) -> {
      if (ids.contains(node)) {
        owners.put(segment, node);
      } else {
        preferred(segment, candidates.stream()).ifPresent(other -> owners.put(segment, other));
      }
    });
    return owners;
  }

  /**
   * A node that satisfies the constraint. If there is none, another node holds the segment meanwhile and runs none of
   * its children.
   */
  private Optional<NodeId> owner(
      Constraint constraint, int segment, List<Member> candidates, Map<Integer, NodeId> owners) {
    return matchingNode(constraint, segment, candidates)
        .or(() -> Optional.ofNullable(owners.get(segment % hashed)));
  }

  private static Optional<NodeId> matchingNode(
      Constraint constraint, int segment, List<Member> candidates) {
    if (constraint instanceof OnlyOn only) {
      return named(only.node(), candidates);
    } else if (constraint instanceof OnNode on) {
      return named(on.node(), candidates);
    }
    return preferred(
        segment,
        ReleaseVisit.rankIn(constraint)
            .map(rank -> ReleaseVisit.membersOf(rank, candidates).stream())
            .or(() ->
                FitLabels.beanIn(constraint).map(bean -> FitLabels.best(candidates, bean).stream()))
            .orElseGet(() -> candidates.stream()
                .filter(member -> suits(constraint, member.name(), member.labels()))));
  }

  private static Optional<NodeId> preferred(int segment, Stream<Member> candidates) {
    return candidates
        .max(Comparator.comparingInt((Member member) -> weight(segment, member))
            .thenComparing(Member::id))
        .map(Member::id);
  }

  /** Whether a child with that constraint may run on a node, if its segment is there. */
  public static boolean suits(Constraint constraint, String node, Set<String> labels) {
    if (constraint instanceof OnlyOn only) {
      return only.node().equals(node);
    }
    return FitLabels.beanIn(constraint)
        .map(bean -> FitLabels.mayRun(labels, bean))
        .orElseGet(
            () -> !(constraint instanceof WithLabels with) || labels.containsAll(with.labels()));
  }

  private static boolean matchesAny(Constraint constraint, List<Member> members) {
    return members.stream().anyMatch(member -> suits(constraint, member.name(), member.labels()));
  }

  private static Optional<NodeId> named(String node, List<Member> candidates) {
    return candidates.stream()
        .filter(member -> member.name().equals(node))
        .findFirst()
        .map(Member::id);
  }

  /**
   * Each segment ranks the nodes in its own order, so that a node that joins or leaves moves no more than its share.
   */
  private static int weight(int segment, Member member) {
    int mixed = (segment * 0x9E3779B9) ^ member.name().hashCode();
    mixed = (mixed ^ (mixed >>> 16)) * 0x85EBCA6B;
    mixed = (mixed ^ (mixed >>> 13)) * 0xC2B2AE35;
    return mixed ^ (mixed >>> 16);
  }
}
