package io.supervised.engine.node.application;

import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.segment.OperationLog;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Reports once each application or release among the members that differs from this node's. One check at a time. */
public final class MemberComparison {

  private final String cluster;
  private final boolean deliberate;
  private final Map<ApplicationIdentity, Optional<Problem>> findings = new ConcurrentHashMap<>();
  private List<Member> compared = List.of();

  /** A {@code deliberate} cluster may consist of different services. */
  public MemberComparison(String cluster, boolean deliberate) {
    this.cluster = cluster;
    this.deliberate = deliberate;
  }

  /** To be called when the members may have changed. */
  public void check(State state) {
    if (compared.equals(state.members())) {
      return;
    }
    compared = state.members();
    Map<ApplicationIdentity, List<String>> present = compared.stream()
        .collect(Collectors.groupingBy(
            member -> new ApplicationIdentity(member.labels()),
            Collectors.mapping(Member::name, Collectors.toList())));
    findings.keySet().retainAll(present.keySet());
    present.forEach((remote, nodes) ->
        findings.computeIfAbsent(remote, first -> compare(state.self(), nodes, remote)));
  }

  /** A deliberate cluster has none, because the usual cause there is a release that has moved a class. Thread-safe. */
  public Collection<Problem> problems() {
    return deliberate
        ? List.of()
        : findings.values().stream().flatMap(Optional::stream).toList();
  }

  private Optional<Problem> compare(Member self, List<String> nodes, ApplicationIdentity remote) {
    ApplicationIdentity local = new ApplicationIdentity(self.labels());
    Optional<String> conflict = local.conflictWith(remote, deliberate);
    if (conflict.isPresent()) {
      String message =
          OperationLog.LOG.otherApplication(nodes, cluster, self.name(), conflict.get());
      OperationLog.LOG.warn(message);
      return Optional.of(new Problem("applications-mixed", message, 1, Instant.now()));
    }
    if (!local.beans().equals(remote.beans())) {
      OperationLog.LOG.otherBeans(
          nodes,
          self.name(),
          without(remote.beans(), local.beans()),
          without(local.beans(), remote.beans()));
    }
    return Optional.empty();
  }

  private static Set<String> without(Set<String> beans, Set<String> others) {
    Set<String> left = new TreeSet<>(beans);
    left.removeAll(others);
    return left;
  }
}
