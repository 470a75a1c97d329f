package io.supervised.engine.segment.group;

import io.supervised.Strategy;
import io.supervised.engine.child.bean.SupervisedBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Validates the groups that beans declare. */
public final class GroupRules {

  /** In a larger group, each end of one child would occupy all others for longer than users expect. */
  static final int MAX_CHILDREN = 100;

  private GroupRules() {}

  /** The violations, each as a sentence; empty if there are none. */
  public static List<String> violations(List<SupervisedBean> beans) {
    List<String> violations = new ArrayList<>();
    ChildGroups.byGroup(beans).forEach((group, members) -> {
      members.forEach(bean -> checkBean(group, bean, violations));
      checkStrategies(group, members, violations);
      checkSize(group, members, violations);
    });
    return violations;
  }

  private static void checkBean(String group, SupervisedBean bean, List<String> violations) {
    if (bean.everyNode()) {
      violations.add(prefix(group) + "'" + bean.name()
          + "' has everyNode: a group cannot contain per-node children; remove everyNode or group");
    }
    if (!bean.autoStart()) {
      violations.add(prefix(group) + "'" + bean.name()
          + "' has autoStart = false: a group always starts with the cluster; remove"
          + " autoStart or group");
    }
  }

  private static void checkStrategies(
      String group, List<SupervisedBean> members, List<String> violations) {
    Map<Strategy, List<String>> strategies = new TreeMap<>();
    members.forEach(bean -> strategies
        .computeIfAbsent(ChildGroups.place(bean).strategy(), none -> new ArrayList<>())
        .add(bean.name()));
    if (strategies.size() > 1) {
      violations.add(prefix(group) + "it has more than one strategy, " + strategies
          + ": use the same one for all its beans");
    }
  }

  private static void checkSize(
      String group, List<SupervisedBean> members, List<String> violations) {
    int children = members.stream().mapToInt(SupervisedBean::instances).sum();
    if (children > MAX_CHILDREN) {
      violations.add(prefix(group) + "it has " + children + " children: at most " + MAX_CHILDREN
          + " are allowed; split the group");
    }
  }

  private static String prefix(String group) {
    return "group '" + group + "': ";
  }
}
