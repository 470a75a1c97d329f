package io.supervised.engine.node;

import io.supervised.engine.cluster.Cluster;
import io.supervised.engine.cluster.peer.PeerEvents;
import io.supervised.engine.core.Address;
import io.supervised.engine.core.Input.Connected;
import io.supervised.engine.core.Input.Foreign;
import io.supervised.engine.core.Input.HostsFound;
import io.supervised.engine.core.Input.Received;
import io.supervised.engine.core.Input.Refused;
import io.supervised.engine.core.Message;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.core.Time;
import java.util.List;

/** Converts network events into inputs of the core, and notifies the data grid of reachable nodes. */
record PeerEventAdapter(EventLoop loop, Cluster cluster, DepartureTracker departures)
    implements PeerEvents {

  @Override
  public void connected(Address address, NodeId node) {
    departures.met(address, node);
    loop.post(new Connected(address, node));
    cluster.onPeerConnected(address);
  }

  @Override
  public void refused(Address address, Time begun) {
    departures.refused(address);
    loop.post(new Refused(address, begun));
  }

  @Override
  public void foreign(Address address, Time begun) {
    loop.post(new Foreign(address, begun));
  }

  @Override
  public void addressesChanged(List<Address> addresses) {
    loop.post(new HostsFound(addresses));
  }

  @Override
  public void forgotten(Address address) {
    cluster.forget(address);
  }

  @Override
  public void received(NodeId from, Message message) {
    loop.post(new Received(from, message));
  }
}
