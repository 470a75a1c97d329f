package io.supervised.engine.segment.placement;

import io.supervised.Constraint;
import io.supervised.Constraint.OnNode;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.WantedChild;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Decides whether the children of this node are where the node labels of their beans lead, and where they belong otherwise. Thread-safe. */
public final class DeclaredPlacement {

  private final Set<String> labelled;
  private final PlacementOptions options;
  private final AtomicBoolean checkRequested = new AtomicBoolean();

  /**
   * Creates the instance for a node.
   *
   * @param options with the labels that the node announces
   */
  public DeclaredPlacement(List<SupervisedBean> beans, PlacementOptions options) {
    this.labelled = beans.stream()
        .filter(bean -> !bean.policy().labels().isEmpty())
        .flatMap(bean -> BeanNames.all(bean).stream())
        .collect(Collectors.toUnmodifiableSet());
    this.options = options;
  }

  /** Whether a bean of this node declares labels. */
  public boolean hasLabelledBeans() {
    return !labelled.isEmpty();
  }

  /** Whether a bean of any of these members declares labels. */
  public static boolean hasLabelledBeans(List<Member> members) {
    return members.stream().anyMatch(FitLabels::declaresAny);
  }

  /** Whether the bean of a child declares labels, or the child was placed by labels. */
  public boolean concerns(StoredSpec spec) {
    return labelled.contains(spec.bean()) || FitLabels.isFollowedBy(spec.constraint());
  }

  /** Whether a child may start on this node. One that is about to move does not, so that it starts only once. */
  public boolean admits(StoredSpec spec) {
    if (!concerns(spec)) {
      return true;
    }
    requestCheck();
    return !isUnfitFor(spec.bean()) && !(labelled.contains(spec.bean()) && awaitsGroup(spec));
  }

  public void requestCheck() {
    checkRequested.set(true);
  }

  /** Whether a child may have come to the wrong place since the last call. */
  public boolean pollCheckRequest() {
    return checkRequested.getAndSet(false);
  }

  public boolean isUnfitFor(String bean) {
    return FitLabels.isUnfit(options.labels(), bean);
  }

  /** Whether this node satisfies a child's own constraint, rather than holding its segment for an absent node. */
  public boolean isBoundHere(String node, StoredSpec spec) {
    return options.allows(node, spec);
  }

  /** Whether nothing has placed the child, except for the need of its bean. */
  private boolean awaitsGroup(StoredSpec spec) {
    return spec.constraint().equals(StoredSpec.ANYWHERE)
        || ConstraintText.read(spec.constraint()).flatMap(BeanLabels::beanIn).isPresent();
  }

  /** Whether a child is in the placement group of its bean's labels, or its holder is about to move it there. */
  public boolean belongsToGroup(StoredSpec spec, Member holder) {
    return FitLabels.isFollowedBy(spec.constraint())
        || (FitLabels.declares(holder, spec.bean()) && awaitsGroup(spec));
  }

  /** The constraint that a child of this node needs in place of one that a move may replace; empty if it stays. */
  public Optional<Constraint> destination(WantedChild child) {
    StoredSpec spec = child.spec();
    boolean wasMoved =
        child.isDeclared() && ConstraintText.read(spec.constraint()).orElse(null) instanceof OnNode;
    return isUnfitFor(spec.bean()) || wasMoved || awaitsGroup(spec)
        ? Optional.of(FitLabels.where(spec.bean()))
        : Optional.empty();
  }

  /** The members that may run children other than per-node children. */
  public List<Member> eligible(List<Member> members) {
    return members.stream().filter(options::isEligible).toList();
  }
}
