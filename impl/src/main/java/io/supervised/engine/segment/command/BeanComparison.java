package io.supervised.engine.segment.command;

import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.placement.BeanLabels;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Logs once for each member whose beans differ from this node's. Not thread-safe. */
public final class BeanComparison {

  private final String cluster;
  private final Set<NodeId> compared = new HashSet<>();

  public BeanComparison(String cluster) {
    this.cluster = cluster;
  }

  /** To be called when the members may have changed. */
  public void check(State state) {
    Set<NodeId> members = state.members().stream().map(Member::id).collect(Collectors.toSet());
    compared.retainAll(members);
    if (compared.containsAll(members)) {
      return;
    }
    Set<String> local = BeanLabels.beansOf(state.self());
    Map<Set<String>, List<String>> others = state.members().stream()
        .filter(member -> compared.add(member.id()))
        .filter(member -> !BeanLabels.beansOf(member).equals(local))
        .collect(Collectors.groupingBy(
            BeanLabels::beansOf, Collectors.mapping(Member::name, Collectors.toList())));
    others.forEach((remote, nodes) -> logDifference(state.self().name(), nodes, remote, local));
  }

  private void logDifference(
      String self, List<String> nodes, Set<String> remote, Set<String> local) {
    Set<String> onlyRemote = without(remote, local);
    Set<String> onlyLocal = without(local, remote);
    if (onlyRemote.size() == remote.size() && !remote.isEmpty() && !local.isEmpty()) {
      OperationLog.LOG.otherApplication(nodes, cluster, self, onlyRemote, onlyLocal);
    } else {
      OperationLog.LOG.otherBeans(nodes, self, onlyRemote, onlyLocal);
    }
  }

  private static Set<String> without(Set<String> beans, Set<String> others) {
    Set<String> left = new TreeSet<>(beans);
    left.removeAll(others);
    return left;
  }
}
