package io.supervised.engine.segment.placement;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.Constraint;
import io.supervised.Constraint.WithLabels;
import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.core.member.Member;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The labels by which a node announces how well it fits the node labels that its release of a bean declares, and the constraint that
 * follows them. The constraint names only the bean, so a release that changes the declaration needs no new placement group.
 */
public final class FitLabels {

  private static final String CONSTRAINT = "supervised.declared:";
  private static final String CONSTRAINT_TEXT =
      ConstraintText.of(new WithLabels(Set.of(CONSTRAINT)));
  private static final String FIT = "supervised.fit:";
  private static final String UNFIT = "supervised.unfit:";
  private static final String REQUIRES = "supervised.requires:";

  private FitLabels() {}

  /** The labels for one bean of a node that has the {@code own} labels. */
  public static Set<String> of(String bean, NodeLabels declared, Set<String> own) {
    Set<String> labels = new HashSet<>();
    if (!own.containsAll(declared.required())) {
      labels.add(label(UNFIT, bean));
      declared.required().forEach(each -> labels.add(label(REQUIRES, bean) + ":" + each));
    } else if (!declared.isEmpty()) {
      long preferred = declared.preferred().stream().filter(own::contains).count();
      for (int grade = 1; grade <= preferred + 1; grade++) {
        labels.add(label(FIT, bean) + ":" + grade);
      }
    }
    return labels;
  }

  private static String label(String prefix, String bean) {
    return prefix + URLEncoder.encode(bean, UTF_8);
  }

  /** The constraint that runs a child where the labels of its bean lead. A stored format. */
  public static Constraint where(String bean) {
    return new WithLabels(Set.of(label(CONSTRAINT, bean)));
  }

  /** The bean, if the constraint is that of {@link #where}. */
  public static Optional<String> beanIn(Constraint constraint) {
    return constraint instanceof WithLabels with
        ? with.labels().stream()
            .filter(label -> label.startsWith(CONSTRAINT))
            .map(label -> URLDecoder.decode(label.substring(CONSTRAINT.length()), UTF_8))
            .findFirst()
        : Optional.empty();
  }

  /** Whether a stored constraint is that of {@link #where}. */
  public static boolean isFollowedBy(String constraint) {
    return constraint.startsWith(CONSTRAINT_TEXT);
  }

  /** Whether a node lacks a label that its release of the bean requires. */
  public static boolean isUnfit(Set<String> labels, String bean) {
    return labels.contains(label(UNFIT, bean));
  }

  /** Whether a node has the bean, and all labels that its release of the bean requires. */
  public static boolean mayRun(Set<String> labels, String bean) {
    return labels.contains(BeanLabels.label(bean)) && !isUnfit(labels, bean);
  }

  /** Whether a node has a release of the bean that declares labels. */
  public static boolean declares(Member member, String bean) {
    return isUnfit(member.labels(), bean) || grade(member, bean) > 0;
  }

  static boolean declaresAny(Member member) {
    return member.labels().stream()
        .anyMatch(label -> label.startsWith(FIT) || label.startsWith(UNFIT));
  }

  /** The members that may run the bean and have the highest grade. */
  public static List<Member> best(List<Member> members, String bean) {
    List<Member> able =
        members.stream().filter(member -> mayRun(member.labels(), bean)).toList();
    int highest = able.stream().mapToInt(member -> grade(member, bean)).max().orElse(0);
    return able.stream().filter(member -> grade(member, bean) == highest).toList();
  }

  /** 1 plus the number of preferred labels; 0 for a release without labels, which thus runs the child only until another can. */
  private static int grade(Member member, String bean) {
    int grade = 0;
    while (member.labels().contains(label(FIT, bean) + ":" + (grade + 1))) {
      grade++;
    }
    return grade;
  }

  /** The labels that the bean requires on the members that are unfit for it, quoted for a message; empty if no member is. */
  public static Optional<String> required(List<Member> members, String bean) {
    String prefix = label(REQUIRES, bean) + ":";
    return Optional.of(members.stream()
            .flatMap(member -> member.labels().stream())
            .filter(label -> label.startsWith(prefix))
            .map(label -> "'" + label.substring(prefix.length()) + "'")
            .distinct()
            .sorted()
            .collect(Collectors.joining(" and ")))
        .filter(text -> !text.isEmpty());
  }
}
