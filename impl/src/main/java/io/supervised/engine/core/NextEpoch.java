package io.supervised.engine.core;

import io.supervised.engine.core.EpochRecord.Enrolled;
import io.supervised.engine.core.Peers.Seeker;
import java.util.ArrayList;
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
        HostLists.toRecord(state, next.members()),
        state.claim().generation());
  }

  private static EpochRecord first(State state, Ballot ballot) {
    List<Member> accepted = new ArrayList<>(List.of(state.self()));
    for (NodeId id : ballot.promises().keySet()) {
      Seeker seeker = state.peers().seekers().get(id);
      if (seeker != null && canJoin(state, seeker.member(), accepted)) {
        accepted.add(seeker.member());
      }
    }
    boolean nothingToKnow = !state.remembers()
        && ballot.promises().values().stream()
            .noneMatch(promised -> promised.promise().informed()); // against beginning with nothing
    return EpochRecord.of(
        ballot.number(),
        accepted.stream()
            .map(member -> new Enrolled(member, ballot.number(), nothingToKnow))
            .toList(),
        Map.of());
  }

  private static EpochRecord after(State state, Ballot ballot, EpochRecord base) {
    List<Enrolled> enrolled = new ArrayList<>();
    Map<NodeId, Address> ghosts = new TreeMap<>(base.ghosts());
    for (Enrolled each : base.enrolled().values()) {
      NodeId id = each.member().id();
      if (id.equals(state.id()) || !Exclusion.applies(state, ballot, id)) {
        enrolled.add(each.informed(isInformed(state, ballot, base, id)));
      } else if (!Exclusion.hasLeft(state, id)) {
        ghosts.put(id, each.member().address());
      }
    }
    ghosts
        .entrySet()
        .removeIf(ghost -> MembershipWatcher.isGone(state, ghost.getKey(), ghost.getValue()));
    for (Member newcomer : newcomers(state, enrolled)) {
      enrolled.add(new Enrolled(newcomer, ballot.number(), false));
      // a node that never learned of its earlier membership
      ghosts.remove(newcomer.id()); // against ghosts that are back
    }
    return EpochRecord.of(ballot.number(), enrolled, ghosts);
  }

  private static boolean isInformed(State state, Ballot ballot, EpochRecord base, NodeId member) {
    Ballot.Promised promised = ballot.promises().get(member);
    return RegistryCatchUp.knows(state, base, member)
        || (promised != null && promised.promise().informed());
  }

  /** Only a node with a lease admits others: a group that has lost its quorum must not regain one by growing. */
  private static List<Member> newcomers(State state, List<Enrolled> enrolled) {
    if (!state.isLeasedFor(0)) { // against growth without a quorum
      return List.of();
    }
    List<Member> members =
        new ArrayList<>(enrolled.stream().map(Enrolled::member).toList());
    List<Member> newcomers = new ArrayList<>();
    for (Seeker seeker : MembershipWatcher.joiners(state)) {
      if (canJoin(state, seeker.member(), members)) {
        newcomers.add(seeker.member());
        members.add(seeker.member());
      }
    }
    return newcomers;
  }

  /** Whether these members can currently admit the candidate. */
  static boolean canJoin(State state, Member candidate, List<Member> members) {
    return objection(candidate, members).isEmpty()
        && FormatLevels.objection(candidate, state.epoch()).isEmpty()
        && hasRoom(state, candidate, members)
        && LinkWatcher.admits(state, candidate, members) // against returns over broken links
        && !HostListAdmission.isOutdated(state, candidate, members) // against lists of the dead
        && HostListAdmission.objection(state, candidate, members).isEmpty();
  }

  /** Whether the cluster is below its maximum size. A node replaces its own previous incarnation. */
  static boolean hasRoom(State state, Member candidate, List<Member> members) {
    Hosts hosts = state.setup().hosts();
    return !hosts.changing()
        || hosts.hasDatabase()
        || members.stream()
                .map(Member::address)
                .filter(address -> !address.equals(candidate.address()))
                .distinct()
                .count()
            < hosts.most();
  }

  /** The reason why at least one of these members cannot admit the candidate. */
  static Optional<String> objection(Member candidate, List<Member> members) {
    for (Member member : members) {
      ClusterSettings settings = HostLists.isElastic(candidate) && HostLists.isElastic(member)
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
