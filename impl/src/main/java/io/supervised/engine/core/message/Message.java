package io.supervised.engine.core.message;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A protocol message between nodes. Messages may be lost, duplicated, delayed or reordered; essential ones are resent until they
 * are answered.
 *
 * <p>To become a member: {@link Seek}. The next epoch: {@link Prepare} → {@link Promise} → {@link Accept} → {@link Accepted} → {@link Commit}.
 * A lease: {@link Renew} → {@link Renewed}. A segment, inside an epoch: {@link Report}, then {@link Move} → {@link Release} → {@link Grant} →
 * {@link Held}.
 */
public sealed interface Message {

  /**
   * A node looks for a cluster.
   *
   * @param adrift whether it is still a member of a cluster, but has lacked a lease for too long to expect one
   */
  record Seek(Member member, boolean adrift) implements Message {}

  /** The leader denies admission, with the reason. */
  record Refuse(String reason) implements Message {}

  /** Notifies a node that cannot expect a lease that a cluster with quorum is running without it. */
  record Elsewhere() implements Message {}

  /** Lists responsive addresses for a node that looks for a cluster, if no host list contains them all. */
  record Neighbours(List<Address> addresses) implements Message {
    public Neighbours {
      addresses = List.copyOf(addresses);
    }
  }

  /**
   * A proposer asks a voter of the base to promise that it takes part in no lower ballot for the next epoch, and grants no more
   * leases to the suspects.
   */
  record Prepare(Epoch base, Epoch ballot, Set<NodeId> suspects) implements Message {}

  /**
   * A voter's promise.
   *
   * @param accepted the proposal of the highest ballot that it has accepted, or null
   * @param waits for how many milliseconds each suspect may still have a lease that this voter helped to grant
   * @param age of the promising node, in milliseconds
   * @param inSync whether it is in sync
   */
  record Promise(
      Epoch base,
      Epoch ballot,
      @Nullable Proposal accepted,
      Map<NodeId, Long> waits,
      long age,
      boolean inSync)
      implements Message {}

  /** A proposer asks a voter to accept the record of the epoch after the base. */
  record Accept(Epoch base, Epoch ballot, EpochRecord epoch) implements Message {}

  record Accepted(Epoch base, Epoch ballot) implements Message {}

  /** The ballot is too low: the voter has promised a higher one. */
  record Reject(Epoch base, Epoch promised) implements Message {}

  /** Announces a decided epoch. */
  record Commit(EpochRecord epoch) implements Message {}

  /**
   * A member asks a voter for a lease.
   *
   * @param lapsed whether it has none at the moment
   * @param table the last version of the leader's table that it has received
   * @param inSync whether it is in sync
   */
  record Renew(Epoch epoch, long number, boolean lapsed, long table, boolean inSync)
      implements Message {}

  /** A voter grants the lease request with this number. */
  record Renewed(Epoch epoch, long number) implements Message {}

  /** As {@link Renewed}, from a voter that has a valid claim in the database. */
  record RenewedWithClaim(Renewed renewed) implements Message {}

  /**
   * A member reports its grants, by segment, to the leader of a new epoch.
   *
   * @param inSync whether it is in sync
   */
  record Report(Epoch epoch, SortedMap<Integer, GrantId> claims, boolean inSync)
      implements Message {}

  /** The leader grants these segments, with the numbers of the grants. */
  record Grant(Epoch epoch, SortedMap<Integer, Long> segments) implements Message {}

  /** The holder has taken these segments, and they are open. */
  record Held(Epoch epoch, SortedMap<Integer, GrantId> segments) implements Message {}

  /** The leader recalls these segments, held under these grants. */
  record Move(Epoch epoch, SortedMap<Integer, GrantId> segments) implements Message {}

  /** After a network partition, two members hold the same segments; the holder of these grants must release them. */
  record Yield(Epoch epoch, SortedMap<Integer, Rival> segments) implements Message {}

  /**
   * Two grants of one segment.
   *
   * @param yields the grant that is released
   * @param stays the later one
   */
  record Rival(GrantId yields, GrantId stays) {}

  /** The sender has released these grants, or will never accept them; it runs no children under them. */
  record Release(Epoch epoch, SortedMap<Integer, GrantId> segments) implements Message {}

  /** The leader's table, a routing hint for the other members: the holder of each segment, null while it has none. */
  record Table(Epoch epoch, long version, List<@Nullable NodeId> holders) implements Message {}

  /**
   * A member is about to leave, and must receive no more grants.
   *
   * @param departed whether it has released all segments and waits for its removal
   */
  record Leaving(boolean departed) implements Message {}

  /**
   * A member starts or cancels a drain. It remains a member, repeats the message while the drain lasts, and keeps the segments
   * that no other member may hold.
   *
   * @param wanted false to cancel the drain
   */
  record Drain(boolean wanted) implements Message {}

  /** A user requests immediate rebalancing among the current members, however recently they joined. */
  record Rebalance() implements Message {}

  /**
   * A member reports which nodes it reaches, both on the control connection and in the data grid.
   *
   * @param missing the members that it does not reach
   * @param candidates the nodes seeking admission that it reaches
   */
  record Links(Epoch epoch, Set<NodeId> missing, Set<NodeId> candidates) implements Message {

    /** A candidate's reply. */
    public static final Links REPLY = new Links(Epoch.NONE, Set.of(), Set.of());

    public boolean isReply() {
      return epoch.equals(Epoch.NONE);
    }

    public boolean reaches(NodeId node, boolean isMember) {
      return isMember ? !missing.contains(node) : candidates.contains(node);
    }

    public boolean hasSameNodes(Links other) {
      return missing.equals(other.missing) && candidates.equals(other.candidates);
    }
  }

  /**
   * A node has broken links to these members, so it must leave the data grid, and resign if it is a member. Members relay the leader's order,
   * because the broken link may be the leader's.
   */
  record Exclude(Epoch epoch, NodeId node, List<Member> unreachable) implements Message {}

  /** The sender has stopped, and will not run, grant or answer anything again. */
  record Farewell() implements Message {}

  /**
   * Why the sender has proposed the epoch that it commits next without these members. It serves the application, and the protocol never
   * receives it.
   *
   * @param left those that had announced the release of their last segment
   * @param failed the others
   */
  record Removed(Set<NodeId> left, Set<NodeId> failed) implements Message {}
}
