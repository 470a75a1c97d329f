package io.supervised.engine.child.bean;

import java.util.Optional;

/** Variants of a {@link BeanPolicy}. */
public final class Policies {

  private Policies() {}

  public static BeanPolicy withGroupPosition(BeanPolicy policy, GroupPosition position) {
    return copy(policy, Optional.of(position), policy.rebalance());
  }

  public static BeanPolicy withRebalance(BeanPolicy policy, RebalanceRule rule) {
    return copy(policy, policy.groupPosition(), rule);
  }

  private static BeanPolicy copy(
      BeanPolicy policy, Optional<GroupPosition> position, RebalanceRule rule) {
    return new BeanPolicy(
        policy.restart(),
        policy.limit(),
        policy.shutdownTimeout(),
        policy.keepOn(),
        position,
        rule,
        policy.onDemand(),
        policy.labels());
  }

  /** The default policy with node labels. */
  public static BeanPolicy withLabels(NodeLabels labels) {
    BeanPolicy usual = BeanPolicy.DEFAULT;
    return new BeanPolicy(
        usual.restart(),
        usual.limit(),
        usual.shutdownTimeout(),
        usual.keepOn(),
        usual.groupPosition(),
        usual.rebalance(),
        usual.onDemand(),
        labels);
  }
}
