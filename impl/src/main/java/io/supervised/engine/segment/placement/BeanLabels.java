package io.supervised.engine.segment.placement;

import io.supervised.Constraint;
import io.supervised.Constraint.WithLabels;
import io.supervised.engine.core.member.Member;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The labels by which a node announces its beans. As labels they reach every member, and a child can be bound to the
 * nodes with its bean.
 */
public final class BeanLabels {

  public static final String PREFIX = "supervised.bean:";

  private BeanLabels() {}

  /** The labels of a node with these beans. The bare prefix is a part of the wire format. */
  public static Set<String> of(Collection<String> beans) {
    return Stream.concat(Stream.of(PREFIX), beans.stream().map(BeanLabels::label))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Encodes the name, because a comma separates the labels in the text of a constraint. */
  static String label(String bean) {
    return PREFIX + URLEncoder.encode(bean, StandardCharsets.UTF_8);
  }

  /** The constraint that runs a child on the nodes with its bean. */
  public static Constraint where(String bean) {
    return new WithLabels(Set.of(label(bean)));
  }

  /** The bean, if that is all that the constraint asks for. */
  public static Optional<String> beanIn(Constraint constraint) {
    return constraint instanceof WithLabels with && with.labels().size() == 1
        ? beans(with.labels()).stream()
            .findFirst()
            .or(() -> StateLabel.parse(with.labels().iterator().next()).map(StateLabel::bean))
        : Optional.empty();
  }

  /** Formats a constraint for messages. */
  public static String text(Constraint constraint) {
    return beanIn(constraint)
        .map(bean -> "on a node with its bean '" + bean + "'")
        .or(() -> FitLabels.beanIn(constraint)
            .map(bean -> "where the node labels of bean '" + bean + "' lead"))
        .or(() -> ReleaseVisit.rankIn(constraint)
            .map(rank -> "on another release until the rollout ends"))
        .orElseGet(constraint::toString);
  }

  /** The beans that a node has. */
  public static Set<String> beansOf(Member member) {
    return beans(member.labels());
  }

  /** The beans that some labels announce. */
  public static Set<String> beans(Set<String> labels) {
    return labels.stream()
        .filter(label -> label.startsWith(PREFIX) && !label.equals(PREFIX))
        .map(label -> URLDecoder.decode(label.substring(PREFIX.length()), StandardCharsets.UTF_8))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether a node has no such bean. */
  public static boolean lacks(Member member, String bean) {
    return !member.labels().contains(label(bean));
  }

  /**
   * The constraint that a node must satisfy to run a child. A {@link StateLabel} is a preference, which requires only
   * the bean, and a {@link ReleaseVisit} requires nothing.
   */
  public static Constraint required(Constraint constraint) {
    return ReleaseVisit.rankIn(constraint).isPresent()
        ? new WithLabels(Set.of())
        : beanIn(constraint).map(BeanLabels::where).orElse(constraint);
  }
}
