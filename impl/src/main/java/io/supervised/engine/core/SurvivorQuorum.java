package io.supervised.engine.core;

import io.supervised.engine.core.member.ClusterHosts;
import io.supervised.engine.core.member.CopyLabels;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.state.PeerObservations.Candidate;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether a bootstrap can skip the wait for unreachable nodes. A survivor is a process that has served a segment in an earlier
 * incarnation.
 *
 * <p>Every lease needs one address of any quorum. The survivor at that address was either a member when a write was acknowledged under the
 * lease, or it started later and caught up before it served. A quorum of survivors therefore has every acknowledged write.
 */
final class SurvivorQuorum {

  private SurvivorQuorum() {}

  /** The next incarnation of a member. */
  static Member nextIncarnation(Member member, boolean served) {
    Set<String> labels = new TreeSet<>(member.labels());
    if (served) { // against survivors that never caught up
      labels.add(CopyLabels.SURVIVOR);
    }
    return member.nextIncarnation(labels);
  }

  /** Never with a database, which knows no quorum, or with directories, whose rounds may be ahead of the proposer's clock. */
  static boolean haveAllData(State state, Set<NodeId> voters) {
    ClusterHosts hosts = state.config().hosts();
    if (hosts.hasDatabase() || state.config().disks()) {
      return false;
    }
    long addresses = BootstrapQuorum.holders(state, voters).stream()
        .flatMap(voter -> member(state, voter).stream())
        .filter(member -> member.labels().contains(CopyLabels.SURVIVOR))
        .map(Member::address)
        .filter(hosts.addresses()::contains)
        .distinct()
        .count();
    return addresses >= hosts.quorum(); // against too few survivors
  }

  private static Optional<Member> member(State state, NodeId node) {
    return node.equals(state.id())
        ? Optional.of(state.self())
        : Optional.ofNullable(state.peers().candidates().get(node)).map(Candidate::member);
  }
}
