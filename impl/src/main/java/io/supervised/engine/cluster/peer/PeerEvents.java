package io.supervised.engine.cluster.peer;

import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Time;
import java.util.List;

/** Receives the events of the network. It is called on network threads, so an implementation only passes them on. */
public interface PeerEvents {

  /** A connection to the address was established, and this incarnation answered. */
  void connected(Address address, NodeId node);

  /** The connection attempt that started at {@code begun} was refused: nothing listens there. */
  void refused(Address address, Time begun);

  /** The attempt that started at {@code begun} found a listener that is not a node of this cluster. */
  void foreign(Address address, Time begun);

  /** The addresses at which nodes may be have changed. */
  default void addressesChanged(List<Address> addresses) {}

  /** The network has stopped dialling an address. */
  default void forgotten(Address address) {}

  void received(NodeId from, Message message);
}
