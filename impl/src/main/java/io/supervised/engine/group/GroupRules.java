package io.supervised.engine.group;

import io.supervised.Strategy;
import io.supervised.engine.bean.SupervisedBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Validates the groups that beans declare. */
public final class GroupRules {

  /** In a larger group, each end of one child would occupy all others for longer than users expect. */
  static final int MOST_CHILDREN = 100;

  private GroupRules() {}

  /** The violations, each as a sentence; empty if there are none. */
  public static List<String> objections(List<SupervisedBean> beans) {
    List<String> objections = new ArrayList<>();
    ChildGroups.byGroup(beans).forEach((group, members) -> {
      members.forEach(bean -> ofBean(group, bean, objections));
      strategies(group, members, objections);
      size(group, members, objections);
    });
    return objections;
  }

  private static void ofBean(String group, SupervisedBean bean, List<String> objections) {
    if (bean.everyNode()) {
      objections.add(of(group) + "'" + bean.name()
          + "' has everyNode: a group cannot contain per-node children; remove everyNode or group");
    }
    if (!bean.autoStart()) {
      objections.add(of(group) + "'" + bean.name()
          + "' has autoStart = false: a group always starts with the cluster; remove"
          + " autoStart or group");
    }
  }

  private static void strategies(
      String group, List<SupervisedBean> members, List<String> objections) {
    Map<Strategy, List<String>> strategies = new TreeMap<>();
    members.forEach(bean -> strategies
        .computeIfAbsent(ChildGroups.place(bean).strategy(), none -> new ArrayList<>())
        .add(bean.name()));
    if (strategies.size() > 1) {
      objections.add(of(group) + "it has more than one strategy, " + strategies
          + ": use the same one for all its beans");
    }
  }

  private static void size(String group, List<SupervisedBean> members, List<String> objections) {
    int children = members.stream().mapToInt(SupervisedBean::instances).sum();
    if (children > MOST_CHILDREN) {
      objections.add(of(group) + "it has " + children + " children: at most " + MOST_CHILDREN
          + " are allowed; split the group");
    }
  }

  private static String of(String group) {
    return "group '" + group + "': ";
  }
}
