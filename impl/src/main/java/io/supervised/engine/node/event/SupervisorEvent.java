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
import java.util.Locale;

/** An event that a node reports to its {@link SupervisorListener}. Events are never serialized. */
public sealed interface SupervisorEvent {

  /** A node has become a member; a joining node is notified of itself and of all existing members. */
  record NodeUp(ClusterNode node) implements SupervisorEvent {}

  /** A node has ceased to be a member. */
  record NodeDown(ClusterNode node, DepartureKind departure) implements SupervisorEvent {}

  /** A member starts to hand off all its children, because it is leaving or being drained. */
  record NodeLeaving(ClusterNode node) implements SupervisorEvent {}

  /** The process of this node has resumed after a pause. */
  record Resumed(ClusterNode self, Duration pause) implements SupervisorEvent {}

  /** A scheduled run of a local child has thrown. Only a node with an admin endpoint reports this. */
  record RunFailed(ClusterNode self, String child, String method, String cause)
      implements SupervisorEvent {}

  /** This node has lost its lease: its children are being stopped. The cause is that of the log message. */
  record QuorumLost(QuorumEvent quorum, String cause) implements SupervisorEvent {}

  /** This node has a lease again: its children start. */
  record QuorumRegained(QuorumEvent quorum) implements SupervisorEvent {}

  /** This node has become the leader, which assigns the children to the members. */
  record BecameLeader() implements SupervisorEvent {}

  /**
   * This node may run children until {@code end}, unless a later event extends the lease.
   *
   * @param since when the lease came into force, by {@link System#nanoTime}; the listener may be called much later
   * @param end in milliseconds of {@link System#nanoTime}; the maximum value if it needs no lease
   */
  record Leased(long since, long end) implements SupervisorEvent {}

  /** A child of this node also ran elsewhere, and stays there. */
  record DuplicateResolved(DuplicateEvent duplicate) implements SupervisorEvent {}

  /** A state of a child is discarded in favor of a newer one that was not derived from it. */
  record StateDiscarded(StateEvent state) implements SupervisorEvent {}

  /** A child has become active on this node. */
  record ChildStarted(ChildEvent child) implements SupervisorEvent {}

  /** A child of this node is no longer active. */
  record ChildStopped(ChildEvent child) implements SupervisorEvent {}

  /** A child of this node has crashed. */
  record ChildCrashed(CrashEvent crash) implements SupervisorEvent {}

  /** A child of this node was given up, because it ended by itself too often. */
  record ChildGivenUp(GivenUpEvent givenUp) implements SupervisorEvent {}

  /**
   * A child that ran on another node before has become active on this one.
   *
   * @param startedAt when its start on this node began
   */
  record ChildMoved(MoveEvent move, Reason reason, Instant startedAt) implements SupervisorEvent {

    /** The reason why a child arrives from another node. Users search for these names, so they must not change. */
    public enum Reason {

      /** A user has moved it. */
      REQUEST,

      /** The other node is drained, or leaves. */
      DRAIN,

      /** Rebalancing has assigned it to this node. */
      REBALANCE,

      /** The other node has died, or was evicted. */
      FAILOVER;

      /** Returns the name that appears in traces and recordings. */
      @Override
      public String toString() {
        return name().toLowerCase(Locale.ROOT);
      }
    }
  }

  /**
   * A child has become active on any node, including this one.
   *
   * @param since the start time by the clock of the child's node, because a network partition delays the event
   */
  record StartedAnywhere(ChildEvent child, Instant since) implements SupervisorEvent {}

  /** A child is no longer active where it was. */
  record StoppedAnywhere(ChildEvent child, boolean passivated) implements SupervisorEvent {}

  /** A child has crashed somewhere in the cluster, and will be started again. */
  record CrashedAnywhere(CrashEvent crash) implements SupervisorEvent {}

  /** A child was given up somewhere in the cluster. */
  record GivenUpAnywhere(GivenUpEvent givenUp) implements SupervisorEvent {}

  /** A child has become active on another node than before. */
  record MovedAnywhere(MoveEvent move) implements SupervisorEvent {}
}
