package io.supervised.engine.core;

import io.supervised.engine.core.State.MemberStatus;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.FormatLevels;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Effect.Send;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Exclude;
import io.supervised.engine.core.message.Message.Links;
import io.supervised.engine.core.state.LinkReports;
import io.supervised.engine.core.state.LinkReports.Report;
import io.supervised.engine.core.state.PeerObservations.Candidate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Keeps every member connected to every other, as replication requires. Each member reports which nodes it reaches. The leader orders one end of a
 * broken link to resign, and admits a candidate only once all members reach it.
 *
 * <p>A resignation is always safe, so these rules affect only availability.
 */
public final class LinkWatcher {

  /** The format level from which nodes report their links. Only the recorded seeds of the simulation run below it. */
  static final int LEVEL = 3;

  private LinkWatcher() {}

  /** The confirmed broken links, each as its two ends, between the members and candidates that this node knows by name. */
  public static List<List<Member>> brokenLinks(State state) {
    if (!isSteady(state)) {
      return List.of();
    }
    LinkGraph graph = LinkGraph.confirmed(state);
    List<Member> nodes = watched(state).stream()
        .filter(node -> !graph.brokenTo(node.id()).isEmpty())
        .toList();
    List<List<Member>> links = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      Member one = nodes.get(i);
      Set<NodeId> others = graph.brokenTo(one.id());
      nodes.subList(i + 1, nodes.size()).stream()
          .filter(other -> others.contains(other.id()))
          .forEach(other -> links.add(List.of(one, other)));
    }
    return Collections.unmodifiableList(links);
  }

  /** A recently lost lease is a sign of overload, which silences links at random. */
  private static boolean isSteady(State state) {
    return state.hasQuorum()
        && state.mono() - state.lease().lapsedAt() > state.timing().steadyFor();
  }

  /** Whether a member should have reported its links, and has not. */
  public static boolean isOverdue(State state, Member member) {
    return state.watchesLinks() && currentReport(state, member.id()).isEmpty();
  }

  /** The members, then the candidates that can reply. */
  private static List<Member> watched(State state) {
    List<Member> nodes = new ArrayList<>(state.members());
    MembershipWatcher.joiners(state).stream()
        .map(Candidate::member)
        .filter(candidate -> FormatLevels.of(candidate) >= LEVEL)
        .forEach(nodes::add);
    return nodes;
  }

  /** False if no report is due, no node asks for admission, and no link is or was last reported as broken. */
  static boolean isDue(State state) {
    if (!state.watchesLinks()) {
      return false;
    }
    for (Member member : state.members()) {
      if (!reaches(state, member) || isNewCandidate(state, member)) {
        return true;
      }
    }
    for (Report report : state.links().byNode().values()) {
      if (!report.links().missing().isEmpty() || !report.links().candidates().isEmpty()) {
        return true;
      }
    }
    return isReportDue(state)
        || !state.links().byNode().containsKey(state.id())
        || (!state.peers().candidates().isEmpty()
            && !MembershipWatcher.joiners(state).isEmpty());
  }

  /** A report accompanies each renewal, so that both wake the threads of the sender and the receiver only once. */
  private static boolean isReportDue(State state) {
    long sentAt = state.links().sentAt();
    return sentAt < state.lease().lastRequested()
        || state.mono() - sentAt >= state.timing().renewEvery();
  }

  static Step tick(State state) {
    return state.status() == MemberStatus.MEMBER && state.watchesLinks()
        ? report(state).then(LinkWatcher::evict)
        : Step.of(state);
  }

  /** Reports once per renewal interval, and at once after a change. */
  private static Step report(State state) {
    List<Member> nodes = watched(state);
    Set<NodeId> missing = new TreeSet<>();
    Set<NodeId> candidates = new TreeSet<>();
    for (Member node : nodes) {
      boolean isMember = state.member(node.id()).isPresent();
      if (isMember != reaches(state, node)) {
        (isMember ? missing : candidates).add(node.id());
      }
    }
    Links report = new Links(state.base(), missing, candidates);
    LinkReports links = state.links();
    Report last = links.byNode().get(state.id());
    boolean changed = last == null
        || !last.links().hasSameNodes(report)
        || nodes.stream().anyMatch(node -> isNewCandidate(state, node));
    if (!changed && !isReportDue(state)) {
      return Step.of(state);
    }
    State reported = state.with(links
        .retaining(node -> isKnown(state, node))
        .reporting(state.id(), report, state.timing(), state.mono())
        .sending(state.mono()));
    List<Member> others =
        nodes.stream().filter(node -> !node.id().equals(state.id())).toList();
    List<Effect> effects = new ArrayList<>(List.of(new Effect.ProbeGrid(others)));
    others.forEach(other -> effects.add(new Send(other.id(), report)));
    return new Step(reported, effects).then(LinkWatcher::excludeCandidates);
  }

  private static boolean reaches(State state, Member node) {
    Set<UUID> grid = state.links().grid();
    boolean inGrid = grid == null || grid.contains(node.data()); // against broken grid links
    return node.id().equals(state.id())
        || (inGrid && currentReport(state, node.id()).isPresent());
  }

  private static boolean isNewCandidate(State state, Member node) {
    Candidate candidate = state.peers().candidates().get(node.id());
    return candidate != null && candidate.first() > state.links().sentAt();
  }

  private static boolean isKnown(State state, NodeId node) {
    return state.member(node).isPresent() || state.peers().candidates().containsKey(node);
  }

  private static Optional<Report> currentReport(State state, NodeId node) {
    return Optional.ofNullable(state.links().current(node, state.timing(), state.mono()));
  }

  /** A candidate is in the data grid before it is admitted, and its broken links would stall the grid. */
  private static Step excludeCandidates(State state) {
    if (state.peers().candidates().isEmpty() || !isSteady(state)) {
      return Step.of(state);
    }
    LinkGraph graph = LinkGraph.confirmed(state);
    return new Step(
        state,
        MembershipWatcher.joiners(state).stream()
            .map(candidate -> exclusion(state, graph, candidate.member().id()))
            .filter(command -> !command.unreachable().isEmpty())
            .<Effect>map(command -> new Send(command.node(), command))
            .toList());
  }

  private static Exclude exclusion(State state, LinkGraph graph, NodeId node) {
    return new Exclude(state.base(), node, graph.unreachableFrom(node));
  }

  /** The leader evicts one member at a time, and none while a ballot is in progress, because together they could end the quorum. */
  private static Step evict(State state) {
    if (!state.leads()
        || !isSteady(state)
        || state.proposer().ballot() != null
        || state.voterState().hasAccepted()
        || state.voterState().isFencing(state.timing(), state.mono())) {
      return Step.of(state);
    }
    NodeId member = LinkGraph.suspected(state).toEvict().orElse(null);
    if (member == null) {
      return Step.of(state);
    }
    LinkReports links = state.links();
    boolean anotherPending =
        !member.equals(links.excluded()) && state.member(links.excluded()).isPresent();
    long pause = anotherPending ? state.timing().silentAfter() : state.timing().retry();
    // Invariant L4: the leader excludes one end of a broken link.
    Exclude command = exclusion(state, LinkGraph.confirmed(state), member);
    if (state.mono() - links.excludedAt() < pause
        || command.unreachable().isEmpty()) { // against broken links
      return Step.of(state);
    }
    return new Step(
        state.with(links.excluding(member, state.mono())),
        state.members().stream()
            .<Effect>map(each -> new Send(each.id(), command))
            .toList());
  }

  static Step onLinks(State state, NodeId from, Links links) {
    EpochRecord epoch = state.epoch();
    State updated = epoch != null && isKnown(state, from)
        ? state.with(state.links().reporting(from, links, state.timing(), state.mono()))
        : state;
    if (links.isReply() || state.member(from).isPresent()) {
      return Step.of(updated);
    }
    if (epoch != null && epoch.epoch().isAfter(links.epoch())) {
      return Step.of(updated, new Send(from, new Message.Commit(epoch)));
    }
    return Step.of(
        epoch == null ? state.with(state.links().sending(state.mono())) : updated,
        new Send(from, Links.REPLY));
  }

  static Step onExclude(State state, NodeId from, Exclude command) {
    if (!command.node().equals(state.id())) {
      return from.equals(command.epoch().leader())
          ? Step.of(state, new Send(command.node(), command))
          : Step.of(state);
    }
    Effect isolation = new Effect.LeaveGrid(command.unreachable());
    if (state.status() == MemberStatus.FRESH) {
      return Step.of(state, isolation);
    }
    return state.isIn(command.epoch())
        ? Step.of(state, isolation).then(LeaseKeeper::surrender).then(EpochInstaller::resign)
        : Step.of(state);
  }

  /** A member that a ballot has evicted leaves the data grid too, if it has a broken link. */
  static Step onEvicted(State state) {
    List<Member> unreachable = LinkGraph.confirmed(state).unreachableFrom(state.id());
    return unreachable.isEmpty()
        ? Step.of(state)
        : Step.of(state, new Effect.LeaveGrid(unreachable));
  }

  /** Whether this voter is the end of a broken link that should be evicted, rather than the members that it suspects. */
  static boolean isAtFault(State state) {
    return LinkGraph.suspected(state).toEvict().equals(Optional.of(state.id()));
  }

  /** Whether a running cluster has recently asked this new node for a reply. */
  static boolean isCandidate(State state) {
    return state.mono() - state.links().sentAt() <= state.timing().lease();
  }

  /** Whether all these members reach the candidate, or cannot serve without it. */
  static boolean admits(State state, Member candidate, List<Member> members) {
    EpochRecord epoch = state.epoch();
    return epoch == null
        || !state.watchesLinks()
        || members.stream()
            .map(Member::id)
            .filter(epoch::has)
            .allMatch(member -> currentReport(state, member)
                .filter(report -> report.links().candidates().contains(candidate.id()))
                .isPresent())
        || needsCandidates(state, epoch);
  }

  /** No member has the data, or a link is broken between members that cannot be spared. */
  private static boolean needsCandidates(State state, EpochRecord epoch) {
    return epoch.ids().stream().noneMatch(member -> RegistryCatchUp.isInSync(state, epoch, member))
        || (!LinkGraph.confirmed(state).membersWithBrokenLinks().isEmpty()
            && LinkGraph.suspected(state).toEvict().isEmpty());
  }
}
