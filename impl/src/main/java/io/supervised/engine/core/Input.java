package io.supervised.engine.core;

import io.supervised.Token;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Something that happened to a node, and when. */
public record Input(Time time, Event event) {

  /** Everything that can happen to a node. */
  public sealed interface Event {}

  /** Time has passed; whatever was said without an answer is said again. */
  public record Tick() implements Event {}

  public record Received(NodeId from, Message message) implements Event {}

  /** A connection to the address was made just now, and this life of a node answered there. */
  public record Met(Address address, NodeId node) implements Event {}

  /**
   * Nothing listens at the address: a connection was refused.
   *
   * @param begun when the attempt began
   */
  public record Refused(Address address, Time begun) implements Event {}

  /**
   * Something answers at the address that is no node of this cluster.
   *
   * @param begun when the attempt began
   */
  public record Foreign(Address address, Time begun) implements Event {}

  /** Where nodes may be has changed. */
  public record HostsFound(List<Address> addresses) implements Event {}

  /** The database has answered a heartbeat with the latest generation and all rows. */
  public record TableRead(Effect.Heartbeat request, Epoch generation, List<NodeRow> rows)
      implements Event {}

  /** The data grid has changed, and with it the consistent hash. */
  public record GridChanged(Placement placement, GridView grid) implements Event {}

  /** These nodes respond to {@link Effect.ProbeGrid}, by their addresses in the data grid. */
  public record GridReached(Set<UUID> nodes) implements Event {}

  /** All that was to run in a segment does now. */
  public record SegmentOpened(int segment, Token token) implements Event {}

  /** Nothing runs in a segment any more: it was closed as asked, closed by itself, or could not be opened. */
  public record SegmentClosed(int segment, Token token, long openMillis) implements Event {}

  /** Nothing is at work in a segment that is to move, and nothing begins in it for a moment. */
  public record SegmentIdle(Effect.AwaitIdle order) implements Event {}

  /** The pause before a segment is opened again is over. */
  public record RetryDue(int segment, Token token) implements Event {}

  /**
   * This node is to hold nothing that others may have, and stays a member.
   *
   * @param wanted false if it is to take its share again
   */
  public record Drain(boolean wanted) implements Event {}

  /** Members are to have their shares now, also those that have just joined. */
  public record Rebalance() implements Event {}

  /** This node is to leave the cluster, in order. */
  public record Leave() implements Event {}

  /** This node runs nothing any more and waits no longer: it ends now. */
  public record End() implements Event {}
}
