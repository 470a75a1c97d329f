package io.supervised.engine.operation;

import io.supervised.engine.core.Member;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.core.State;
import io.supervised.engine.log.BeanLog;
import io.supervised.engine.placement.BeanLabels;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Logs once for each member whose beans differ from this node's. Not thread-safe. */
public final class BeanComparison {

  private final String cluster;
  private final Set<NodeId> told = new HashSet<>();

  public BeanComparison(String cluster) {
    this.cluster = cluster;
  }

  /** To be called when the members may have changed. */
  public void look(State state) {
    Set<NodeId> members = state.members().stream().map(Member::id).collect(Collectors.toSet());
    told.retainAll(members);
    if (told.containsAll(members)) {
      return;
    }
    Set<String> here = BeanLabels.beansOf(state.self());
    Map<Set<String>, List<String>> others = state.members().stream()
        .filter(member -> told.add(member.id()))
        .filter(member -> !BeanLabels.beansOf(member).equals(here))
        .collect(Collectors.groupingBy(
            BeanLabels::beansOf, Collectors.mapping(Member::name, Collectors.toList())));
    others.forEach((there, nodes) -> tell(state.self().name(), nodes, there, here));
  }

  private void tell(String self, List<String> nodes, Set<String> there, Set<String> here) {
    Set<String> onlyThere = without(there, here);
    Set<String> onlyHere = without(here, there);
    if (onlyThere.size() == there.size() && !there.isEmpty() && !here.isEmpty()) {
      BeanLog.LOG.otherApplication(nodes, cluster, self, onlyThere, onlyHere);
    } else {
      BeanLog.LOG.otherBeans(nodes, self, onlyThere, onlyHere);
    }
  }

  private static Set<String> without(Set<String> beans, Set<String> others) {
    Set<String> left = new TreeSet<>(beans);
    left.removeAll(others);
    return left;
  }
}
