package io.supervised.engine.core;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.CopyLabels;
import io.supervised.engine.core.member.CopyLabels.Membership;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tracks the nodes that may have acknowledged writes that no member has. Their death proves nothing about their data, so the members wait
 * until their copies are back: in the same process, or in a new one that has read their directory.
 *
 * <p>Within a cluster, these nodes stay ghosts until a member is in sync. Across a bootstrap, each former member names them in its labels.
 */
final class LastWriters {

  private LastWriters() {}

  /** Whether the members continue once the writers have died: a database has their writes, or each partition continues anyway. */
  static boolean areDispensable(State state) {
    return state.config().available()
        || CopyLabels.usesDatabase(state.self()); // against dispensing with writers
  }

  /** Whether the member may have acknowledged writes from before its admission. All later ones have reached every member. */
  static boolean mayHaveWrites(State state, EpochRecord epoch, Member member) {
    return RegistryCatchUp.isInSync(state, epoch, member.id())
        || CopyLabels.hasOwnCopy(member)
        || Membership.of(member).isPresent();
  }

  /** Those of the writers whose changes the members may lack. */
  static Map<NodeId, Address> missing(
      State state, Collection<Member> members, Map<NodeId, Address> writers) {
    Map<NodeId, Address> missing = new TreeMap<>(writers);
    missing
        .entrySet()
        .removeIf(writer -> members.stream()
            .anyMatch(member -> continues(member, writer.getKey(), writer.getValue())));
    return haveQuorumOfCopies(state, members) ? Map.of() : missing;
  }

  private static boolean continues(Member member, NodeId writer, Address address) {
    return member.id().equals(writer)
        || member.id().succeeds(writer)
        || (CopyLabels.isRestored(member) && member.address().equals(address));
  }

  /** Every lease needed one address of any quorum, as in {@link SurvivorQuorum}. A directory keeps what its host has received. */
  private static boolean haveQuorumOfCopies(State state, Collection<Member> members) {
    ClusterHosts hosts = state.config().hosts();
    String list = state.self().settings().quorum();
    return !hosts.hasDatabase()
        && members.stream()
                .filter(member ->
                    CopyLabels.hasOwnCopy(member) && member.settings().quorum().equals(list))
                .map(Member::address)
                .filter(hosts.addresses()::contains)
                .distinct()
                .count()
            >= hosts.quorum();
  }

  /** Whether a node that is admitted for the first time has read the journals of all nodes before it. */
  static boolean bringsAllJournals(Member newcomer) {
    return CopyLabels.hasReadAllJournals(newcomer) && Membership.of(newcomer).isEmpty();
  }

  /** The ghosts of a first epoch. The founders with the latest membership know best, and the word of any of them suffices. */
  static Map<NodeId, Address> awaitedBy(State state, List<Member> founders) {
    if (areDispensable(state) || founders.stream().anyMatch(LastWriters::bringsAllJournals)) {
      return Map.of();
    }
    List<Membership> earlier =
        founders.stream().flatMap(founder -> Membership.of(founder).stream()).toList();
    long latest = earlier.stream().mapToLong(Membership::round).max().orElse(0);
    return earlier.stream()
        .filter(membership -> membership.round() == latest)
        .map(membership -> missing(state, founders, membership.writers()))
        .min(Comparator.comparingInt(Map::size))
        .orElse(Map.of());
  }

  /** What the next incarnation must remember of this one; empty if this one has not been a member. */
  static Optional<Membership> ending(State state) {
    EpochRecord epoch = state.epoch();
    if (epoch == null || areDispensable(state)) {
      return Optional.empty();
    }
    Map<NodeId, Address> writers = new TreeMap<>(state.isInSync() ? Map.of() : epoch.ghosts());
    for (Member member : epoch.members()) {
      boolean harmless = hasDiedWithinLease(state, member)
          && (state.isInSync() || !mayHaveWrites(state, epoch, member));
      if (!harmless && !member.id().equals(state.id())) {
        writers.put(member.id(), member.address());
      }
    }
    return Optional.of(new Membership(epoch.epoch().round(), writers));
  }

  /** No write can be acknowledged without a member that has a lease. */
  private static boolean hasDiedWithinLease(State state, Member member) {
    Long died = state.peers().dead().get(member.id());
    return died != null
        && (state.lease().inForce() || died < state.lease().lapsedAt())
        && MembershipWatcher.isGone(state, member.id(), member.address());
  }
}
