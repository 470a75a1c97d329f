package io.supervised.engine.segment.placement;

import io.supervised.Constraint;
import io.supervised.Constraint.OnNode;
import io.supervised.Constraint.WithLabels;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.StoredSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The constraint of a child that was sent to another release. Its placement group names the release by rank, so that all deployments
 * share the same few groups. It is a preference: without such a release, the child runs on any node. A stored format.
 *
 * @param rank 0 for the newest release that takes children, 1 for the one before it
 * @param visited the releases to which the child has been sent
 * @param former the constraint to which the child returns, as text
 */
public record ReleaseVisit(int rank, Set<String> visited, String former) {

  private static final String RANK = "supervised.rank:";
  private static final String VISITED = "supervised.release:";

  /** The visit that a stored constraint describes, if any. */
  public static Optional<ReleaseVisit> parse(String text) {
    return ConstraintText.read(text)
        .flatMap(own -> rankIn(own)
            .map(rank -> new ReleaseVisit(rank, values(own, VISITED), ConstraintText.rest(text))));
  }

  static Optional<Integer> rankIn(Constraint constraint) {
    return values(constraint, RANK).stream()
        .filter(rank -> rank.matches("\\d{1,4}"))
        .map(Integer::valueOf)
        .findFirst();
  }

  private static Set<String> values(Constraint constraint, String prefix) {
    return constraint instanceof WithLabels with
        ? with.labels().stream()
            .filter(label -> label.startsWith(prefix))
            .map(label -> label.substring(prefix.length()))
            .collect(Collectors.toSet())
        : Set.of();
  }

  /** The members of the release with a rank; none if there are fewer releases. */
  static List<Member> membersOf(int rank, List<Member> members) {
    List<String> ranks = Releases.newestFirst(members);
    return members.stream()
        .filter(member -> ranks.indexOf(Releases.of(member)) == rank)
        .toList();
  }

  /** Whether the cluster has given a child this constraint, because of a difference between releases. */
  public static boolean isTemporary(Constraint constraint) {
    return rankIn(constraint).isPresent() || BeanLabels.beanIn(constraint).isPresent();
  }

  /** The constraint that a user or a bean has set for a child that may move, as text. */
  public static String formerOf(String text) {
    String former = without(text);
    return ConstraintText.read(former).orElse(null) instanceof OnNode
            || FitLabels.isFollowedBy(former)
        ? former
        : StoredSpec.ANYWHERE;
  }

  /** Replaces the text of a visit by its former constraint, and returns any other unchanged. */
  public static String without(String text) {
    return parse(text).map(ReleaseVisit::former).orElse(text);
  }

  /** Equal for the constraints of one placement group. */
  public static String groupOf(String text) {
    return parse(text).map(visit -> ConstraintText.of(visit.group())).orElse(text);
  }

  public Constraint group() {
    return new WithLabels(Set.of(RANK + rank));
  }

  public String text() {
    Set<String> labels = new HashSet<>(Set.of(RANK + rank));
    visited.forEach(release -> labels.add(VISITED + release));
    return ConstraintText.join(new WithLabels(labels), former);
  }
}
