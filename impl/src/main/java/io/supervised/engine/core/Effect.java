package io.supervised.engine.core;

import io.supervised.Token;
import java.util.List;

/** Everything a node can do. Performed in order, by the event loop. */
public sealed interface Effect {

  record Send(NodeId to, Message message) implements Effect {}

  /** From now on the lease is valid until then; nothing may begin later. */
  record LeaseValid(Time until) implements Effect {}

  /** Run what belongs into a segment; answered by {@link Input.SegmentOpened} or {@link Input.SegmentClosed}. */
  record OpenSegment(int segment, Token token) implements Effect {}

  /** Stop all that runs in a segment, also in one that is still opening; answered by {@link Input.SegmentClosed}. */
  record CloseSegment(int segment, Token token) implements Effect {}

  /**
   * A segment is to move for the sake of balance alone: keep new work from beginning in it as soon as none would be interrupted, and
   * answer with {@link Input.SegmentIdle} then. If that is not soon, forget it: it is asked for again.
   */
  record AwaitIdle(int segment, Token token, Epoch epoch) implements Effect {}

  /** Answer with {@link Input.RetryDue} after the pause. */
  record RetryAfter(int segment, Token token, long millis) implements Effect {}

  /** A segment is also open elsewhere, under a later grant: here it is being closed. */
  record DuplicateResolved(int segment, Token stopped, Token stays) implements Effect {}

  /** The agreed membership changed; all lists oldest first. */
  record MembersChanged(List<Member> members, List<Member> gone, List<Member> come)
      implements Effect {}

  /** This member has lost the quorum, or is with one again. */
  record QuorumChanged(boolean present) implements Effect {}

  /** This node goes on as another life: whatever it was is over, and everybody is to hear of it. */
  record NewLife(NodeId self) implements Effect {}

  /** Nodes may be at these addresses, which the network does not know yet. */
  record Reach(List<Address> addresses) implements Effect {}

  /** Probe the data grid's links to these nodes; answered by {@link Input.GridReached} if the result changes. */
  record ProbeGrid(List<Member> nodes) implements Effect {}

  /** Exchange nothing but probes in the data grid until the next {@link MembersChanged}, because the links to these members are broken. */
  record LeaveGrid(List<Member> unreachable) implements Effect {}

  /** The cluster does not take this node. */
  record Refused(String reason) implements Effect {}

  /**
   * Accesses the database, and is answered by {@link Input.TableRead}. Each step is committed before the next begins: write
   * the row, advance a lower generation to this one, read the generation, delete the expired rows if unchanged, read all rows.
   */
  record Heartbeat(NodeRow row, Epoch generation, List<NodeRow> expired, Time sent)
      implements Effect {}
}
