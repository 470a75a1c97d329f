package io.supervised.engine.peer;

import io.supervised.engine.core.Address;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Provides the addresses at which the nodes of a cluster can be. */
public sealed interface Discovery
    permits LocalDiscovery, HostsDiscovery, DnsDiscovery, DatabaseDiscovery {

  /** All addresses at which nodes can be, including this node's unless it is unlisted. */
  List<NodePorts> places();

  /** An action that runs once this node has its address, while no other node on this machine selects one. */
  interface Settling<V> {
    V at(NodePorts place) throws Exception;
  }

  /** Selects this node's address, and runs the action before other nodes select theirs. */
  <V> V settle(Duration patience, Settling<V> settling) throws Exception;

  /** Whether a process listens at any other address. */
  boolean isAnybodyThere(NodePorts except);

  /** The default name of a node at an address. */
  String nameAt(NodePorts place);

  /** The default number of addresses that a new cluster needs. */
  int defaultQuorum();

  /** The addresses as text; identical on all nodes that can form one cluster. */
  String describe();

  /** Describes for the log which clients are trusted. */
  String trust();

  /** Whether the addresses change, so that they must be polled. */
  default boolean changes() {
    return false;
  }

  /** The addresses of the life sockets. */
  default List<Address> addresses() {
    return places().stream().map(NodePorts::life).toList();
  }

  /** Explains why no other node can be found, if the cause is known; may wait for the DNS. */
  default Optional<String> diagnosis() {
    return Optional.empty();
  }
}
