package io.supervised.engine.core;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.HostList;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.state.Contact;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the host list of a joining node. Nodes remember no list across a crash, so the configurations alone must exclude
 * a second cluster: a new list must not have enough holders to bootstrap while the current list still has.
 *
 * @param lists in force among the members
 * @param wanted the list that the candidate holds
 */
record HostListAdmission(
    List<HostList> lists, List<Member> members, Member candidate, HostList wanted) {

  /** Why these members cannot admit the candidate, and what the operator can do. */
  static Optional<String> refusalReason(State state, Member candidate, List<Member> members) {
    List<HostList> lists = HostListTracker.after(state, members);
    if (lists.isEmpty()) {
      return Optional.empty();
    }
    if (!HostListTracker.isElastic(candidate) && lists.size() > 1) {
      return Optional.of(
          "supervised.transport.hosts is being changed, which this node does not support; upgrade it");
    }
    return HostList.heldBy(candidate)
        .filter(wanted -> !wanted.equals(lists.get(0)))
        .flatMap(
            wanted -> new HostListAdmission(lists, members, candidate, wanted).refusalReason());
  }

  /**
   * Whether the candidate would count towards a list change, although its process was not the last one found at its address. A delayed request
   * must not speak for a host that has restarted with another list.
   */
  static boolean isOutdated(State state, Member candidate, List<Member> members) {
    Contact contact = state.peers().contacts().get(candidate.address());
    NodeId found = contact == null ? candidate.id() : contact.node();
    boolean sameProcess =
        found != null && (found.equals(candidate.id()) || candidate.id().succeeds(found));
    return !sameProcess
        && !HostListTracker.toRecord(
                state, Stream.concat(members.stream(), Stream.of(candidate)).toList())
            .isEmpty();
  }

  private HostList current() {
    return lists.get(0);
  }

  private Optional<String> refusalReason() {
    if (wanted.addresses().equals(current().addresses())) {
      return Optional.of(difference("supervised.quorum.size"));
    }
    return (current().has(candidate) ? ofListedHost() : ofUnlistedHost())
        .map(advice -> difference("supervised.transport.hosts") + "; " + advice);
  }

  private String difference(String key) {
    return key + " is " + wanted + " here and " + current() + " there";
  }

  private Optional<String> ofUnlistedHost() {
    HostList last = lists.get(lists.size() - 1);
    boolean safe = last.has(candidate)
        ? wanted.equals(last) && isExclusive(1)
        : wanted.founders() > wanted.without(current()).size();
    return safe
        ? Optional.empty()
        : Optional.of(
            "this list could bootstrap a second cluster, so start this node with the cluster's list");
  }

  private Optional<String> ofListedHost() {
    if (lists.contains(wanted)) {
      return Optional.empty();
    }
    if (lists.size() > 1 && !isAbandoned(lists.get(1))) {
      return Optional.of(
          "first restart all hosts with one of the cluster's list and " + lists.get(1));
    }
    List<Address> added = wanted.without(current());
    if (added.size() > 1 || current().without(wanted).size() > 1) {
      return Optional.of("add, remove or replace one host at a time");
    }
    if (!isExclusive(0)) {
      return Optional.of(
          "both lists could bootstrap a cluster, so this change needs a full restart, which loses all state without a store");
    }
    if (!added.stream().allMatch(this::isPrepared)) { // against two lists that can bootstrap
      return Optional.of(
          "first start the new host with the cluster's list, and change its list last");
    }
    return HostListTracker.hosts(wanted, members) >= wanted.floor()
        ? Optional.empty()
        : Optional.of(
            "first start more hosts of the new list, or the next restart would stop the cluster");
  }

  /** A host that never returns must not prevent all further changes. */
  private boolean isAbandoned(HostList pending) {
    List<Member> listed = Stream.concat(members.stream(), Stream.of(candidate))
        .filter(current()::has)
        .toList();
    return HostListTracker.rival(current(), members).isEmpty()
        && HostListTracker.hosts(pending, listed) >= pending.blockers();
  }

  /** An added host that is not a member may already hold the new list. */
  private boolean isPrepared(Address added) {
    Optional<HostList> held = members.stream()
        .filter(member -> member.address().equals(added))
        .findFirst()
        .map(HostList::heldBy)
        .orElse(Optional.of(wanted));
    return held.isEmpty() || (held.get().equals(wanted) && isExclusive(1));
  }

  private boolean isExclusive(int unlistedHolders) {
    return wanted.founders() - unlistedHolders >= current().blockers();
  }
}
