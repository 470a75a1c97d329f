package io.supervised.engine.node.health;

import io.supervised.engine.base.problem.MissingNode;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.peer.PeerLog;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.HostList;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.node.event.DepartureKind;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reports a lost quorum, broken links and missing nodes. With a host list, each host without a member is missing. Without one, the intended size is unknown:
 * a failed node is missing until another node joins, for a day at most. Thread-safe.
 */
public final class MembershipProblems {

  static final String NODE_MISSING = "node-missing";
  static final String LINK_BROKEN = "link-broken";

  private static final Duration FORGET_AFTER = Duration.ofDays(1);

  private List<Address> listed;
  private final Supplier<Instant> clock;
  private final Map<Address, MissingNode> vacancies = new LinkedHashMap<>();

  /** The vacancies whose nodes are known to have died. Any other may still run, because a drained node counts as having left when it is evicted. */
  private final Set<Address> died = new HashSet<>();

  private Optional<Problem> noQuorum = Optional.empty();
  private Optional<Problem> listChange = Optional.empty();
  private Optional<Problem> brokenLinks = Optional.empty();

  /**
   * Starts with all listed hosts missing.
   *
   * @param listed empty if the cluster has no host list
   */
  MembershipProblems(List<Address> listed, Supplier<Instant> clock) {
    this.listed = listed;
    this.clock = clock;
    listed.forEach(this::expect);
  }

  public synchronized void gone(Member member, DepartureKind departure) {
    if (listed.isEmpty() ? departure != DepartureKind.LEFT : listed.contains(member.address())) {
      vacancies.put(
          member.address(),
          new MissingNode(member.name(), NodePorts.of(member.address()).toString(), clock.get()));
      died.retainAll(vacancies.keySet());
      if (departure == DepartureKind.DIED) {
        died.add(member.address());
      }
    }
  }

  public synchronized void joined(Member member) {
    died.remove(member.address());
    if (vacancies.remove(member.address()) == null && listed.isEmpty()) {
      vacancies.keySet().stream().findFirst().ifPresent(vacancies::remove);
    }
  }

  /** Follows the cluster's current list, which can differ from this node's. */
  public synchronized void listsChanged(List<HostList> lists, List<Member> members) {
    if (lists.isEmpty()) {
      return;
    }
    listed = lists.get(0).addresses();
    vacancies.keySet().retainAll(listed);
    listed.forEach(this::expect);
    members.forEach(member -> vacancies.remove(member.address()));
    Instant since = listChange.map(Problem::since).orElseGet(clock);
    listChange = lists.stream()
        .skip(1)
        .findFirst()
        .map(pending -> new Problem(
            "hosts-changing", PeerLog.LOG.listChanging(lists.get(0), pending), 1, since));
  }

  private void expect(Address host) {
    vacancies.putIfAbsent(host, new MissingNode("", NodePorts.of(host).toString(), clock.get()));
  }

  /** Replaces the broken links, each given by its two ends, and logs them if they have changed. */
  public synchronized void linksBroken(List<List<Member>> links) {
    if (links.isEmpty()) {
      brokenLinks = Optional.empty();
      return;
    }
    String pairs = links.stream()
        .map(ends -> describe(ends.get(0)) + " and " + describe(ends.get(1)))
        .collect(Collectors.joining("; "));
    String message = PeerLog.LOG.linksBroken(pairs, NodePorts.LIFE_OFFSET);
    if (brokenLinks.filter(known -> known.message().equals(message)).isEmpty()) {
      PeerLog.LOG.warn(message);
      Instant since = brokenLinks.map(Problem::since).orElseGet(clock);
      brokenLinks = Optional.of(new Problem(LINK_BROKEN, message, links.size(), since));
    }
  }

  private static String describe(Member member) {
    return "'" + member.name() + "' at " + NodePorts.of(member.address());
  }

  public synchronized void quorumLost(String node, String cause) {
    String message = EngineLog.LOG.noQuorum(node, cause);
    noQuorum = Optional.of(new Problem("no-quorum", message, 1, clock.get()));
  }

  public synchronized void quorumRegained() {
    noQuorum = Optional.empty();
  }

  synchronized List<MissingNode> missing() {
    forgetOldVacancies();
    return List.copyOf(vacancies.values());
  }

  private void forgetOldVacancies() {
    if (listed.isEmpty()) {
      Instant oldest = clock.get().minus(FORGET_AFTER);
      vacancies.values().removeIf(vacancy -> vacancy.since().isBefore(oldest));
    }
  }

  /**
   * Returns the current problems.
   *
   * @param awaitsEvicted whether only evicted nodes have the current data
   */
  synchronized List<Problem> problems(Member self, boolean awaitsEvicted) {
    forgetOldVacancies();
    List<Problem> problems = new ArrayList<>();
    noQuorum.ifPresent(problems::add);
    listChange.ifPresent(problems::add);
    brokenLinks.ifPresent(problems::add);
    if (!vacancies.isEmpty()) {
      String nodes = vacancies.values().stream()
          .map(node ->
              node.name().isEmpty() ? node.address() : "'" + node.name() + "' at " + node.address())
          .collect(Collectors.joining(", "));
      Instant since = vacancies.values().iterator().next().since();
      String advice = awaitsEvicted
          ? RestartAdvice.forAwaited(self)
          : RestartAdvice.forAbsent(self, died.containsAll(vacancies.keySet()));
      problems.add(new Problem(
          NODE_MISSING, EngineLog.LOG.nodesMissing(nodes, advice), vacancies.size(), since));
    }
    return problems;
  }
}
