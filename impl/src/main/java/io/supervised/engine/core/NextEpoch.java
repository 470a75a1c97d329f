package io.supervised.engine.core;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.ClusterSettings;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.EpochRecord.Enrolled;
import io.supervised.engine.core.member.FormatLevels;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.state.Ballot;
import io.supervised.engine.core.state.PeerObservations.Candidate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Composes the record that a proposer proposes for the next epoch. */
final class NextEpoch {

  private NextEpoch() {}

  static EpochRecord compose(State state, Ballot ballot) {
    EpochRecord base = state.epoch();
    EpochRecord next = base == null ? first(state, ballot) : after(state, ballot, base);
    return new EpochRecord(
        next.epoch(),
        next.enrolled(),
        next.ghosts(),
        HostListTracker.toRecord(state, next.members()),
        state.claim().generation());
  }

  private static EpochRecord first(State state, Ballot ballot) {
    List<Member> accepted = new ArrayList<>(List.of(state.self()));
    for (NodeId id : ballot.promises().keySet()) {
      Candidate candidate = state.peers().candidates().get(id);
      if (candidate != null && canJoin(state, candidate.member(), accepted)) {
        accepted.add(candidate.member());
      }
    }
    boolean startsEmpty = !state.hasEarlierData()
        && ballot.promises().values().stream()
            .noneMatch(promised ->
                promised.promise().inSync()); // against bootstrapping without earlier data
    return EpochRecord.of(
        ballot.number(),
        accepted.stream()
            .map(member -> new Enrolled(member, ballot.number(), startsEmpty))
            .toList(),
        startsEmpty ? Map.of() : LastWriters.awaitedBy(state, accepted));
  }

  private static EpochRecord after(State state, Ballot ballot, EpochRecord base) {
    List<Enrolled> enrolled = new ArrayList<>();
    List<Enrolled> removed = new ArrayList<>();
    for (Enrolled each : base.enrolled().values()) {
      NodeId id = each.member().id();
      boolean stays = id.equals(state.id()) || !EvictionPolicy.removes(state, ballot, id);
      (stays ? enrolled : removed).add(each.inSync(isInSync(state, ballot, base, id)));
    }
    Map<NodeId, Address> ghosts = ghosts(state, base, enrolled, removed);
    for (Member newcomer : newcomers(state, enrolled)) {
      if (enrolled.stream().noneMatch(Enrolled::inSync)
          && LastWriters.bringsAllJournals(newcomer)) {
        ghosts.clear();
      }
      enrolled.add(new Enrolled(newcomer, ballot.number(), false));
      // a node that never learned of its earlier membership
      ghosts.remove(newcomer.id()); // against ghosts that are back
    }
    return EpochRecord.of(ballot.number(), enrolled, ghosts);
  }

  /** The former members that may still run. If no member that stays is in sync, also those that may have had the data. */
  private static Map<NodeId, Address> ghosts(
      State state, EpochRecord base, List<Enrolled> staying, List<Enrolled> removed) {
    Map<NodeId, Address> ghosts = new TreeMap<>(base.ghosts());
    removed.stream()
        .map(Enrolled::member)
        .filter(member -> !EvictionPolicy.hasLeft(state, member.id()))
        .forEach(member -> ghosts.put(member.id(), member.address()));
    ghosts
        .entrySet()
        .removeIf(ghost -> MembershipWatcher.isGone(state, ghost.getKey(), ghost.getValue()));
    if (staying.stream().anyMatch(Enrolled::inSync) || LastWriters.areDispensable(state)) {
      return ghosts;
    }
    if (removed.stream().noneMatch(Enrolled::inSync)) {
      ghosts.putAll(base.ghosts());
    }
    removed.stream()
        .map(Enrolled::member)
        .filter(member -> LastWriters.mayHaveWrites(state, base, member))
        .forEach(member -> ghosts.put(member.id(), member.address()));
    return ghosts;
  }

  private static boolean isInSync(State state, Ballot ballot, EpochRecord base, NodeId member) {
    Ballot.Promised promised = ballot.promises().get(member);
    return RegistryCatchUp.isInSync(state, base, member)
        || (promised != null && promised.promise().inSync());
  }

  /** Only a node with a lease admits others: a group that has lost its quorum must not regain one by growing. */
  private static List<Member> newcomers(State state, List<Enrolled> enrolled) {
    if (!state.isLeasedFor(0)) { // against growth without a quorum
      return List.of();
    }
    List<Member> members =
        new ArrayList<>(enrolled.stream().map(Enrolled::member).toList());
    List<Member> newcomers = new ArrayList<>();
    for (Candidate candidate : MembershipWatcher.joiners(state)) {
      if (canJoin(state, candidate.member(), members)) {
        newcomers.add(candidate.member());
        members.add(candidate.member());
      }
    }
    return Collections.unmodifiableList(newcomers);
  }

  /** Whether these members can currently admit the candidate. */
  static boolean canJoin(State state, Member candidate, List<Member> members) {
    // Invariant L4: a candidate stays out while one of its links is broken.
    return refusalReason(candidate, members).isEmpty()
        && FormatLevels.refusalReason(candidate, state.epoch()).isEmpty()
        && hasRoom(state, candidate, members)
        && LinkWatcher.admits(state, candidate, members) // against returns over broken links
        && !HostListAdmission.isOutdated(
            state, candidate, members) // against lists of dead processes
        && HostListAdmission.refusalReason(state, candidate, members).isEmpty();
  }

  /** Whether the cluster is below its maximum size. A node replaces its own previous incarnation. */
  static boolean hasRoom(State state, Member candidate, List<Member> members) {
    ClusterHosts hosts = state.config().hosts();
    return !hosts.changing()
        || hosts.hasDatabase()
        || members.stream()
                .map(Member::address)
                .filter(address -> !address.equals(candidate.address()))
                .distinct()
                .count()
            < hosts.maxNodes();
  }

  /** The reason why at least one of these members cannot admit the candidate. */
  static Optional<String> refusalReason(Member candidate, List<Member> members) {
    for (Member member : members) {
      ClusterSettings settings =
          HostListTracker.isElastic(candidate) && HostListTracker.isElastic(member)
              ? candidate.settings().withQuorumOf(member.settings())
              : candidate.settings();
      List<String> differences = settings.differencesFrom(member.settings());
      if (!differences.isEmpty()) {
        return Optional.of(String.join(", ", differences) + " (node '" + member.name() + "')");
      }
      if (member.name().equals(candidate.name())) {
        return Optional.of(
            "supervised.node.name '" + candidate.name() + "' is taken by a running member");
      }
    }
    return Optional.empty();
  }
}
