package io.supervised.engine.cluster.peer;

import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.message.Time;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The settings of a node's control connections.
 *
 * @param cluster name of the cluster; a node of another name is foreign
 * @param self the address of this node
 * @param addresses of all nodes, this one included, as far as they are known
 * @param lease length of a lease, which determines the intervals between connection attempts
 * @param trustsRefusals whether a refused connection proves that nothing listens, and a foreign answer that no node does; false
 *     if an intermediary answers for a host
 * @param clock of the node
 * @param threadPrefix of the names of threads
 * @param sockets creates the sockets between nodes
 * @param lookup finds the current addresses if they change; may block
 * @param admitsUnlisted whether nodes may be at other addresses than those of a fixed list
 */
public record PeerOptions(
    String cluster,
    Address self,
    List<Address> addresses,
    Duration lease,
    boolean trustsRefusals,
    Supplier<Time> clock,
    String threadPrefix,
    NodeSocketFactory sockets,
    Optional<Supplier<List<Address>>> lookup,
    boolean admitsUnlisted) {

  public PeerOptions {
    addresses = List.copyOf(addresses);
  }

  /**
   * Whether all nodes are on one machine. Other clusters may use the same ports there, so an untrusted listener belongs to one of
   * them. On a dedicated host, it is more likely a node of this cluster with wrong credentials.
   */
  public boolean isOneMachine() {
    return lookup.isEmpty()
        && addresses.stream().allMatch(address -> address.host().equals(self.host()));
  }

  boolean learnsAddresses() {
    return admitsUnlisted || lookup.isPresent();
  }

  /** How long to wait for a connection and for its first answer. */
  int timeoutMillis() {
    return (int) lease.toMillis() / 6;
  }

  /** How often a node that looks for a cluster tries an address. */
  long searchMillis() {
    return Math.max(5, lease.toMillis() / 24);
  }
}
