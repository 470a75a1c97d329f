package io.supervised.engine.core.message;

import io.supervised.Token;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.member.NodeRow;
import io.supervised.engine.core.member.Placement;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** An event at a node, with its time. */
public record Input(Time time, Event event) {

  /** An event that the protocol handles. */
  public sealed interface Event {}

  /** Time has passed; unanswered messages are resent. */
  public record Tick() implements Event {}

  public record Received(NodeId from, Message message) implements Event {}

  /** A connection to the address has just been established, and this incarnation answered. */
  public record Connected(Address address, NodeId node) implements Event {}

  /**
   * Nothing listens at the address: a connection was refused.
   *
   * @param begun when the attempt began
   */
  public record Refused(Address address, Time begun) implements Event {}

  /**
   * The listener at the address is not a node of this cluster.
   *
   * @param begun when the attempt began
   */
  public record Foreign(Address address, Time begun) implements Event {}

  /** The addresses at which nodes may be have changed. */
  public record HostsFound(List<Address> addresses) implements Event {}

  /** The database has answered a heartbeat with the latest generation and all rows. */
  public record TableRead(Effect.Heartbeat request, Epoch generation, List<NodeRow> rows)
      implements Event {}

  /** The data grid has changed, and with it the consistent hash. */
  public record GridChanged(Placement placement, GridView grid) implements Event {}

  /** A comparison that began in this epoch has shown that this node's part of the registry is not behind that of any live member. */
  public record CopyVerified(Epoch epoch) implements Event {}

  /** These nodes respond to {@link Effect.ProbeGrid}, by their addresses in the data grid. */
  public record GridReached(Set<UUID> nodes) implements Event {}

  /** All children of a segment have started. */
  public record SegmentOpened(int segment, Token token) implements Event {}

  /** A segment has stopped: it was closed on request, closed by itself, or could not be opened. */
  public record SegmentClosed(int segment, Token token, long openMillis) implements Event {}

  /** A segment that is to move is idle, and briefly blocks new work. */
  public record SegmentIdle(Effect.AwaitIdle request) implements Event {}

  /** The delay before a segment reopens has elapsed. */
  public record RetryDue(int segment, Token token) implements Event {}

  /**
   * This node is to hand off every segment that another member may hold, and remain a member.
   *
   * @param wanted false to cancel the drain, so that the node takes its share again
   */
  public record Drain(boolean wanted) implements Event {}

  /** Segments are to be rebalanced immediately, also to members that have just joined. */
  public record Rebalance() implements Event {}

  /** An operator gives up the changes that only the awaited ghosts have. */
  public record AcceptLoss() implements Event {}

  /** This node is to leave the cluster gracefully. */
  public record Leave() implements Event {}

  /** This node has stopped its children, and ends without waiting for its removal. */
  public record End() implements Event {}
}
