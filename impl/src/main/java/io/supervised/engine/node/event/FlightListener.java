package io.supervised.engine.node.event;

import io.supervised.ClusterNode;
import io.supervised.event.ChildEvent;
import io.supervised.event.CrashEvent;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.QuorumEvent;

/** Records the events of nodes, the quorum, and this node's children. */
record FlightListener(SupervisorListener next) implements ForwardingListener {

  @Override
  public void nodeUp(ClusterNode node) {
    new FlightEvents.NodeUp(node).commit();
    next.nodeUp(node);
  }

  @Override
  public void nodeDown(ClusterNode node) {
    new FlightEvents.NodeDown(node).commit();
    next.nodeDown(node);
  }

  @Override
  public void quorumLost(QuorumEvent event) {
    new FlightEvents.QuorumLost(event.node()).commit();
    next.quorumLost(event);
  }

  @Override
  public void quorumRegained(QuorumEvent event) {
    new FlightEvents.QuorumRegained(event.node()).commit();
    next.quorumRegained(event);
  }

  @Override
  public void childStarted(ChildEvent event) {
    new FlightEvents.ChildStarted(event).commit();
    next.childStarted(event);
  }

  @Override
  public void childStopped(ChildEvent event) {
    new FlightEvents.ChildStopped(event).commit();
    next.childStopped(event);
  }

  @Override
  public void childMoved(ChildArrival arrival) {
    new FlightEvents.ChildMoved(arrival).commit();
    next.childMoved(arrival);
  }

  @Override
  public void childCrashed(CrashEvent event) {
    new FlightEvents.ChildCrashed(event).commit();
    next.childCrashed(event);
  }

  @Override
  public void childGivenUp(GivenUpEvent event) {
    new FlightEvents.ChildGivenUp(event).commit();
    next.childGivenUp(event);
  }
}
