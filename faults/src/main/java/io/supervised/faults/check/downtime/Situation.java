package io.supervised.faults.check.downtime;

import io.supervised.faults.check.evidence.SilenceLimit;
import io.supervised.faults.check.evidence.Span;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How the nodes stood for a while.
 *
 * @param running those whose processes had joined and ran, and did not wait for nodes with later changes
 * @param dead those whose last process has ended, and no other of their name has joined since
 * @param members those that the last news of members names
 * @param cut links that did not carry everything, {@code from>to}
 */
public record Situation(
    Span span, Set<String> running, Set<String> dead, Set<String> members, Set<String> cut) {

  private static final int VOTERS = 5; // the oldest members decide

  public Situation {
    running = Set.copyOf(running);
    dead = Set.copyOf(dead);
    members = Set.copyOf(members);
    cut = Set.copyOf(cut);
  }

  /**
   * Whether these nodes could run all children without the others: they run, hear each other, and have the quorum even if
   * the missing nodes are voters.
   *
   * @param late nodes that should be members by now
   */
  public boolean suffices(Set<String> group, SilenceLimit limit, Set<String> late) {
    Set<String> all = new HashSet<>(members);
    all.addAll(late);
    return haveEnoughHosts(limit.listedAmong(group), all, limit)
        && running.containsAll(group)
        && group.stream().allMatch(one -> group.stream().allMatch(other -> carries(one, other)))
        && haveQuorum(group, limit.listedAmong(all), limit.trustsRefusals());
  }

  /** Members without a lease admit no node, and a bootstrap of an even number of hosts needs one more than a lease. */
  private static boolean haveEnoughHosts(Set<String> hosts, Set<String> all, SilenceLimit limit) {
    int least = limit.leastNodes();
    return hosts.stream().filter(all::contains).count() >= least
        || (hosts.size() >= least && hosts.size() > limit.listed().size() - least);
  }

  /** Whether a node can exchange messages with any other one. A node that only sends gets no lease, and is rightly evicted. */
  boolean isThere(String node) {
    return running.contains(node)
        && running.stream().anyMatch(other -> !other.equals(node) && areConnected(node, other));
  }

  /** Whether a group has every running member, as a node needs to be admitted. */
  boolean hasAllMembers(Set<String> group) {
    return present().allMatch(group::contains);
  }

  /** The cut links between running members that both reach a third one. A node that loses packets reaches none. */
  public List<String> cutBetweenMembers() {
    return present()
        .flatMap(from -> present()
            .filter(to -> !carries(from, to) && areBridged(from, to))
            .map(to -> from + ">" + to))
        .toList();
  }

  /** Whether a member is an end of such a link. */
  boolean hasBrokenLink(String node) {
    return members.contains(node)
        && present().anyMatch(other -> !areConnected(node, other) && areBridged(node, other));
  }

  private boolean areBridged(String one, String other) {
    return present().anyMatch(third -> areConnected(third, one) && areConnected(third, other));
  }

  private Stream<String> present() {
    return members.stream().filter(running::contains);
  }

  private boolean areConnected(String one, String other) {
    return carries(one, other) && carries(other, one);
  }

  private boolean carries(String from, String to) {
    return !cut.contains(from + ">" + to);
  }

  private boolean haveQuorum(Set<String> group, Set<String> voters, boolean trustsRefusals) {
    Set<String> all = new HashSet<>(voters);
    int votes = Math.min(VOTERS, all.size());
    Set<String> present = new HashSet<>(all);
    present.retainAll(group);
    all.removeAll(group);
    return 2 * all.size() < votes
        || (trustsRefusals
            && 2 * all.size() == votes
            && all.stream().allMatch(node -> isProvablyDead(node, present)));
  }

  /** Only a refused connection proves a death, so a member must reach the host. */
  private boolean isProvablyDead(String node, Set<String> observers) {
    return dead.contains(node) && observers.stream().anyMatch(each -> areConnected(each, node));
  }
}
