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

/** A listener that decorates another one, and forwards all events that the delegate wants. */
public interface ForwardingListener extends SupervisorListener {

  /** The delegate. */
  SupervisorListener next();

  @Override
  default void nodeUp(ClusterNode node) {
    next().nodeUp(node);
  }

  @Override
  default void nodeDown(ClusterNode node) {
    next().nodeDown(node);
  }

  @Override
  default void nodeLeaving(ClusterNode node) {
    next().nodeLeaving(node);
  }

  @Override
  default void resumedAfterPause(ClusterNode self, Duration time) {
    next().resumedAfterPause(self, time);
  }

  @Override
  default void runFailed(ClusterNode self, String child, String method, String cause) {
    next().runFailed(self, child, method, cause);
  }

  @Override
  default void quorumLost(QuorumEvent event) {
    next().quorumLost(event);
  }

  @Override
  default void quorumRegained(QuorumEvent event) {
    next().quorumRegained(event);
  }

  @Override
  default void becameLeader() {
    next().becameLeader();
  }

  @Override
  default void leased(long since, long end) {
    next().leased(since, end);
  }

  @Override
  default void duplicateResolved(DuplicateEvent event) {
    next().duplicateResolved(event);
  }

  @Override
  default void stateDiscarded(StateEvent event) {
    next().stateDiscarded(event);
  }

  @Override
  default void childStarted(ChildEvent event) {
    next().childStarted(event);
  }

  @Override
  default void childStopped(ChildEvent event) {
    next().childStopped(event);
  }

  @Override
  default void childCrashed(CrashEvent event) {
    next().childCrashed(event);
  }

  @Override
  default void childGivenUp(GivenUpEvent event) {
    next().childGivenUp(event);
  }

  @Override
  default void childMoved(ChildArrival arrival) {
    next().childMoved(arrival);
  }

  @Override
  default EventHistory history() {
    return next().history();
  }

  @Override
  default boolean watchesCluster() {
    return next().watchesCluster();
  }

  @Override
  default void childStartedAnywhere(ChildEvent event) {
    if (next().watchesCluster()) {
      next().childStartedAnywhere(event);
    }
  }

  @Override
  default void childStoppedAnywhere(ChildEvent event) {
    if (next().watchesCluster()) {
      next().childStoppedAnywhere(event);
    }
  }

  @Override
  default void childCrashedAnywhere(CrashEvent event) {
    if (next().watchesCluster()) {
      next().childCrashedAnywhere(event);
    }
  }

  @Override
  default void childGivenUpAnywhere(GivenUpEvent event) {
    if (next().watchesCluster()) {
      next().childGivenUpAnywhere(event);
    }
  }

  @Override
  default void childMovedAnywhere(MoveEvent event) {
    if (next().watchesCluster()) {
      next().childMovedAnywhere(event);
    }
  }
}
