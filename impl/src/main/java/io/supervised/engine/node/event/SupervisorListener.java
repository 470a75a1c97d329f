package io.supervised.engine.node.event;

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
 * Receives node and child events. Called in order, on one thread of the supervisor. Its exceptions are logged, and while it blocks, it
 * delays later events but nothing else.
 */
public interface SupervisorListener {

  /** Ignores all events. */
  SupervisorListener NONE = new SupervisorListener() {};

  /** A node has become a member; a joining node is notified of itself and of all existing members. */
  default void nodeUp(ClusterNode node) {}

  /** A node has ceased to be a member. */
  default void nodeDown(ClusterNode node) {}

  /** A node has ceased to be a member. Called instead of the simpler overload, for listeners that need the kind of departure. */
  default void nodeDown(ClusterNode node, DepartureKind departure) {
    nodeDown(node);
  }

  /** A member starts to hand off all its children, because it is leaving or being drained. */
  default void nodeLeaving(ClusterNode node) {}

  /** The process of this node has resumed after a pause of the given length. */
  default void resumedAfterPause(ClusterNode self, Duration time) {}

  /** A scheduled run of a local child has thrown. Only a node with an admin endpoint reports this. */
  default void runFailed(ClusterNode self, String child, String method, String cause) {}

  /** This node has lost its lease: its children are being stopped. */
  default void quorumLost(QuorumEvent event) {}

  /** This node has a lease again: its children start. */
  default void quorumRegained(QuorumEvent event) {}

  /** This node has become the leader, which assigns the children to the members. */
  default void becameLeader() {}

  /**
   * This node may run children until {@code end}, unless a later event extends the lease.
   *
   * @param since when the lease came into force, by {@link System#nanoTime}; the listener may be called much later
   * @param end in milliseconds of {@link System#nanoTime}; the maximum value if it needs no lease
   */
  default void leased(long since, long end) {}

  /** A child of this node also ran elsewhere, and stays there. */
  default void duplicateResolved(DuplicateEvent event) {}

  /** A state of a child is discarded in favor of a newer one that was not derived from it. */
  default void stateDiscarded(StateEvent event) {}

  /** A child has become active on this node. */
  default void childStarted(ChildEvent event) {}

  /** A child of this node is no longer active. */
  default void childStopped(ChildEvent event) {}

  /** A child of this node has crashed. */
  default void childCrashed(CrashEvent event) {}

  /** A child of this node was given up, because it ended by itself too often. */
  default void childGivenUp(GivenUpEvent event) {}

  /** A child that ran on another node before has become active on this one. */
  default void childMoved(ChildArrival arrival) {}

  /** The event history that this listener keeps. */
  default EventHistory history() {
    return EventHistory.NONE;
  }

  /** Whether the listener also wants events of children on other nodes; called once, when the node has joined. */
  default boolean watchesCluster() {
    return false;
  }

  /** A child has become active on any node, including this one. */
  default void childStartedAnywhere(ChildEvent event) {}

  /**
   * A child has become active on any node. Called instead of the simpler overload, for listeners that need the start time by the clock of
   * the child's node, because a network partition delays the event.
   */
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
