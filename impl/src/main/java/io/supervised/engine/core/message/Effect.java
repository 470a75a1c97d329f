package io.supervised.engine.core.message;

import io.supervised.Token;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.NodeRow;
import java.util.List;

/** An action that the protocol requests. The event loop performs effects in order. */
public sealed interface Effect {

  record Send(NodeId to, Message message) implements Effect {}

  /** The lease is valid until the given time; no work may begin later. */
  record LeaseValid(Time until) implements Effect {}

  /** Start the children of a segment; answered by {@link Input.SegmentOpened} or {@link Input.SegmentClosed}. */
  record OpenSegment(int segment, Token token) implements Effect {}

  /** Stop the children of a segment, even if it is still opening; answered by {@link Input.SegmentClosed}. */
  record CloseSegment(int segment, Token token) implements Effect {}

  /**
   * A segment is to move only for rebalancing: as soon as it is idle, block new work in it and answer with
   * {@link Input.SegmentIdle}. If it does not become idle soon, drop the request, which is repeated.
   */
  record AwaitIdle(int segment, Token token, Epoch epoch) implements Effect {}

  /** Answer with {@link Input.RetryDue} after the delay. */
  record RetryAfter(int segment, Token token, long millis) implements Effect {}

  /** A segment is also open on another node under a later grant, so this node is closing it. */
  record DuplicateResolved(int segment, Token stopped, Token stays) implements Effect {}

  /** The agreed membership changed; all lists oldest first. */
  record MembersChanged(long round, List<Member> members, List<Member> removed, List<Member> added)
      implements Effect {}

  /** An epoch that this node has proposed removes members: record why, and tell the recipients. */
  record AnnounceRemoval(Message.Removed removed, List<NodeId> recipients) implements Effect {}

  /** This member has lost or regained quorum. */
  record QuorumChanged(boolean present) implements Effect {}

  /** This node continues as a new incarnation. The previous one has ended, and all peers must be notified. */
  record NewIncarnation(NodeId self) implements Effect {}

  /** Nodes may be at these addresses, which the network does not know yet. */
  record Reach(List<Address> addresses) implements Effect {}

  /** Probe the data grid's links to these nodes; answered by {@link Input.GridReached} if the result changes. */
  record ProbeGrid(List<Member> nodes) implements Effect {}

  /** Exchange nothing but probes in the data grid until the next {@link MembersChanged}, because the links to these members are broken. */
  record LeaveGrid(List<Member> unreachable) implements Effect {}

  /** The cluster refuses to admit this node. */
  record Refused(String reason) implements Effect {}

  /**
   * Accesses the database, and is answered by {@link Input.TableRead}. Each step is committed before the next begins: write
   * the row, advance a lower generation to this one, read the generation, delete the expired rows if unchanged, read all rows.
   */
  record Heartbeat(NodeRow row, Epoch generation, List<NodeRow> expired, Time sent)
      implements Effect {}
}
