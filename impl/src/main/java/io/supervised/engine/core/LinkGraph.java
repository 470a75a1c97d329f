package io.supervised.engine.core;

import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message.Links;
import io.supervised.engine.core.state.LinkReports.Report;
import io.supervised.engine.core.state.Timing;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The broken links between running nodes, according to the reports that this node has. A node that no member reaches has no broken link: it has
 * failed, which {@link MembershipWatcher} handles.
 */
final class LinkGraph {

  private final State state;

  /** Whether each node whose reports arrive here has reported without a gap for long enough. */
  private final Map<NodeId, Boolean> steady = new TreeMap<>();

  private final Map<NodeId, Links> reports = new TreeMap<>();

  /** For each end of a broken link, the other ends. */
  private final Map<NodeId, Set<NodeId>> broken = new TreeMap<>();

  private LinkGraph(State state, long steadyFor, long unchangedFor) {
    this.state = state;
    Set<NodeId> doubtful = new TreeSet<>(); // usually none, so the cost is linear
    for (NodeId node : state.links().byNode().keySet()) {
      Report report = state.links().current(node, state.timing(), state.mono());
      if (report == null || state.peers().isDead(node)) {
        continue;
      }
      boolean isSteady = state.mono() - report.steadySince() >= steadyFor;
      steady.put(node, isSteady);
      if (!isMember(node) || report.links().isReply()) {
        doubtful.add(node);
      } else if (isSteady && state.mono() - report.changedAt() >= unchangedFor) {
        reports.put(node, report.links());
        doubtful.addAll(report.links().missing());
        doubtful.addAll(report.links().candidates());
      }
    }
    doubtful.stream().filter(this::isRunning).forEach(this::addBrokenLinksTo);
  }

  /** Counts every current report, so it includes links that are only slow or have just failed. */
  static LinkGraph suspected(State state) {
    return new LinkGraph(state, 0, 0);
  }

  /** Counts only lasting reports of nodes that run without pauses, so that neither a pause nor an overload breaks a link. */
  static LinkGraph confirmed(State state) {
    Timing timing = state.timing();
    return new LinkGraph(
        state, timing.steadyFor(), timing.linkSilentAfter()); // against evictions for pauses
  }

  private boolean isMember(NodeId node) {
    return state.member(node).isPresent();
  }

  /** For a node whose reports do not arrive here, another member's report counts. */
  private boolean isRunning(NodeId node) {
    Boolean reportsSteadily = steady.get(node);
    return reportsSteadily != null
        ? reportsSteadily
        : !state.peers().isDead(node)
            && reports.values().stream().anyMatch(links -> links.reaches(node, isMember(node)));
  }

  private void addBrokenLinksTo(NodeId node) {
    reports.forEach((member, links) -> {
      if (!links.reaches(node, isMember(node))) {
        broken.computeIfAbsent(member, none -> new TreeSet<>()).add(node);
        broken.computeIfAbsent(node, none -> new TreeSet<>()).add(member);
      }
    });
  }

  /** The nodes to which a node's link is broken. */
  Set<NodeId> brokenTo(NodeId node) {
    return broken.getOrDefault(node, Set.of());
  }

  /** The members to which a node's link is broken. */
  List<Member> unreachableFrom(NodeId node) {
    return brokenTo(node).stream()
        .flatMap(other -> state.member(other).stream())
        .toList();
  }

  /** The members that have a broken link to another member, oldest first. */
  List<NodeId> membersWithBrokenLinks() {
    return state.members().stream()
        .map(Member::id)
        .filter(member -> !unreachableFrom(member).isEmpty())
        .toList();
  }

  /** The member to evict: the one with the most broken links, including those to candidates; then not the leader; then the youngest. */
  Optional<NodeId> toEvict() {
    List<NodeId> divided = membersWithBrokenLinks();
    return divided.stream()
        .filter(this::isDispensable)
        .max(Comparator.comparingInt(this::brokenLinks)
            .thenComparing(member -> !member.equals(state.base().leader()))
            .thenComparingInt(divided::indexOf));
  }

  private int brokenLinks(NodeId node) {
    return brokenTo(node).size(); // against evictions of the wrong end
  }

  /** Whether the other running members have the data, and can decide the next epoch and get leases in it. */
  private boolean isDispensable(NodeId member) {
    EpochRecord epoch = state.epoch();
    if (epoch == null) {
      return false;
    }
    List<NodeId> rest = epoch.ids().stream()
        .filter(other -> !other.equals(member) && isRunning(other))
        .toList();
    int voters = state.voters().size();
    long votes = rest.stream().filter(state::isVoter).count();
    // a resignation proves the end of the incarnation, so one of two voters decides alone
    return (2 * votes > voters || (voters == 2 && votes == 1 && state.isVoter(member)))
        && HostListTracker.blockBootstrap(state, epoch, rest)
        && rest.stream().anyMatch(other -> RegistryCatchUp.isInSync(state, epoch, other));
  }
}
