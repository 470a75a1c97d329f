package io.supervised.engine.node.application;

import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.placement.BeanLabels;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Logs once each release or service among the members whose beans differ from this node's. One check at a time. */
public final class MemberComparison {

  private final Set<Set<String>> logged = ConcurrentHashMap.newKeySet();
  private List<Member> compared = List.of();

  /** To be called when the members may have changed. */
  public void check(State state) {
    if (compared.equals(state.members())) {
      return;
    }
    compared = state.members();
    Set<String> own = BeanLabels.beansOf(state.self());
    Map<Set<String>, List<String>> present = compared.stream()
        .collect(Collectors.groupingBy(
            BeanLabels::beansOf, Collectors.mapping(Member::name, Collectors.toList())));
    logged.retainAll(present.keySet());
    present.forEach((beans, nodes) -> {
      if (!beans.equals(own) && logged.add(beans)) {
        OperationLog.LOG.otherBeans(
            nodes, state.self().name(), without(beans, own), without(own, beans));
      }
    });
  }

  private static Set<String> without(Set<String> beans, Set<String> others) {
    Set<String> left = new TreeSet<>(beans);
    left.removeAll(others);
    return left;
  }
}
