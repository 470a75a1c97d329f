package io.supervised.engine.core;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.HostList;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tracks the host lists in force while hosts restart with a new one: the current list, followed by at most one pending
 * list. A lease needs enough hosts of both, so neither can bootstrap beside the running cluster.
 */
public final class HostListTracker {

  /** Marks a node that accepts unlisted members and list changes. */
  public static final String ELASTIC = "supervised.hosts:elastic";

  private HostListTracker() {}

  static boolean isElastic(Member member) {
    return member.labels().contains(ELASTIC);
  }

  /** The current list and any pending one, as an elastic member sees them. Empty for other members. */
  public static List<HostList> inForce(State state) {
    EpochRecord epoch = state.epoch();
    if (epoch != null && !epoch.hostLists().isEmpty()) {
      return epoch.hostLists();
    }
    return isElastic(state.self()) ? HostList.heldBy(state.self()).stream().toList() : List.of();
  }

  /** The lists to record in an epoch with these members. None if all hold the only list. */
  static List<HostList> toRecord(State state, List<Member> members) {
    List<HostList> lists = after(state, members);
    return lists.size() == 1 && members.stream().allMatch(lists.get(0)::isHeldBy)
        ? List.of()
        : lists;
  }

  /** The lists in force once these nodes are the members. */
  static List<HostList> after(State state, List<Member> members) {
    List<HostList> before = inForce(state);
    if (before.isEmpty()) {
      return before;
    }
    HostList current = before.get(0);
    Optional<HostList> pending = rival(current, members);
    if (pending.isEmpty()) {
      boolean stays = before.size() > 1
          && !isWithdrawn(before.get(1), current, members); // against forgotten list changes
      return stays ? before : List.of(current);
    }
    HostList next = pending.get();
    long changed = hosts(current, members.stream().filter(next::isHeldBy).toList());
    if (changed < current.blockers()) { // against lists that retire early
      return List.of(current, next);
    }
    return Stream.concat(Stream.of(next), rival(next, members).stream()).toList();
  }

  /** The other list that a host of the current list holds. */
  static Optional<HostList> rival(HostList current, List<Member> members) {
    return members.stream()
        .filter(member -> current.has(member) && !current.isHeldBy(member))
        .flatMap(member -> HostList.heldBy(member).stream())
        .findFirst();
  }

  /** Any absent host of both lists may still hold the pending one. */
  private static boolean isWithdrawn(HostList pending, HostList current, List<Member> members) {
    return hosts(pending, members.stream().filter(current::has).toList())
        == pending.count(current.addresses());
  }

  /** The number of listed hosts that have one of these members. */
  static int hosts(HostList list, List<Member> members) {
    return list.count(members.stream().map(Member::address).toList());
  }

  /** Whether these members occupy so many hosts that the others cannot bootstrap. */
  static boolean blockBootstrap(State state, EpochRecord epoch, Collection<NodeId> members) {
    List<HostList> lists = epoch.hostLists();
    if (lists.isEmpty()) {
      int floor = state.config().hosts().floor();
      return floor == 1 ? !members.isEmpty() : epoch.addresses(members).size() >= floor;
    }
    List<Address> present = epoch.addresses(members);
    return blocks(present, lists.get(0)) // against leases without the current list
        && (lists.size() == 1
            || blocks(present, lists.get(1))); // against leases without the next list
  }

  private static boolean blocks(List<Address> present, HostList list) {
    return list.count(present) >= list.floor();
  }

  /** The voters of an epoch, oldest first. A leader that was taken off the list still votes, because it needs messages from all members. */
  static List<NodeId> voters(EpochRecord epoch, ClusterHosts hosts) {
    if (epoch.hostLists().isEmpty()) {
      return epoch.oldest(hosts.voterCount());
    }
    return epoch.members().stream()
        .filter(member -> member.id().equals(epoch.epoch().leader())
            || epoch.hostLists().stream().anyMatch(list -> list.has(member)))
        .map(Member::id)
        .toList();
  }
}
