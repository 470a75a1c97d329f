package io.supervised.engine.event;

import io.supervised.ClusterNode;
import io.supervised.event.ChildEvent;
import io.supervised.event.CrashEvent;
import io.supervised.event.DuplicateEvent;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.MoveEvent;
import io.supervised.event.QuorumEvent;
import io.supervised.event.StateEvent;
import java.time.Duration;
import java.time.Instant;

/**
 * Hears of nodes and children. Called in order, on one thread of the supervisor's own; what it throws is logged, and
 * while it blocks it holds up later events but nothing else.
 */
public interface SupervisorListener {

  /** Hears nothing. */
  SupervisorListener NONE = new SupervisorListener() {};

  /** A node has become a member; a joining node hears of itself and of everyone it finds. */
  default void nodeUp(ClusterNode node) {}

  /** A node is a member no more. */
  default void nodeDown(ClusterNode node) {}

  /** The same, told instead of it to who wants to know how the node went. */
  default void nodeDown(ClusterNode node, Departure how) {
    nodeDown(node);
  }

  /** A member begins to give away all that it runs, since it leaves or is drained. */
  default void nodeLeaves(ClusterNode node) {}

  /** The process of this node did not run for so long, and does again. */
  default void stoodStill(ClusterNode self, Duration time) {}

  /** A scheduled run of a local child has thrown. Only a node with an admin endpoint reports this. */
  default void runFailed(ClusterNode self, String child, String method, String cause) {}

  /** This node has no lease any more: its children are being stopped. */
  default void quorumLost(QuorumEvent event) {}

  /** This node has a lease again: its children start. */
  default void quorumRegained(QuorumEvent event) {}

  /** This node leads the cluster from now on: it tells the members which children to run. */
  default void leads() {}

  /**
   * This node may run children until then, unless it is told of a later end.
   *
   * @param since when the lease came into force, by {@link System#nanoTime}; the listener may be called much later
   * @param end in milliseconds of {@link System#nanoTime}; the greatest number if it needs no lease
   */
  default void leased(long since, long end) {}

  /** A child of this node also ran elsewhere, and stays there. */
  default void duplicateResolved(DuplicateEvent event) {}

  /** A state of a child is discarded for a newer one that was begun without knowing it. */
  default void stateDiscarded(StateEvent event) {}

  /** A child has become active on this node. */
  default void childStarted(ChildEvent event) {}

  /** A child of this node is no longer active. */
  default void childStopped(ChildEvent event) {}

  /** A child of this node has crashed. */
  default void childCrashed(CrashEvent event) {}

  /** A child of this node has ended by itself too often. */
  default void childGivenUp(GivenUpEvent event) {}

  /** A child that ran on another node before has become active on this one. */
  default void childMoved(Arrival arrival) {}

  /** What it remembers of all this. */
  default EventMemory memory() {
    return EventMemory.NONE;
  }

  /** Whether it wants to hear of children on other nodes too; asked once, when the node has joined. */
  default boolean watchesCluster() {
    return false;
  }

  /** A child has become active somewhere in the cluster, here too. */
  default void childStartedAnywhere(ChildEvent event) {}

  /** The same, told instead of it to who wants to know since when, by the clock of its node: while nodes are apart it is heard late. */
  default void childStartedAnywhere(ChildEvent event, Instant since) {
    childStartedAnywhere(event);
  }

  /** A child is no longer active where it was. */
  default void childStoppedAnywhere(ChildEvent event) {}

  /** A child has crashed somewhere in the cluster, and will be started again. */
  default void childCrashedAnywhere(CrashEvent event) {}

  /** A child was given up somewhere in the cluster. */
  default void childGivenUpAnywhere(GivenUpEvent event) {}

  /** A child has become active on another node than before. */
  default void childMovedAnywhere(MoveEvent event) {}
}
