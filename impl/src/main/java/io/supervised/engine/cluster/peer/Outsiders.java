package io.supervised.engine.cluster.peer;

import io.supervised.engine.cluster.peer.ConnectAttempt.Outcome;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * Recognizes nodes that have this cluster's name, but cannot connect to this node because they authenticate differently. If they
 * counted as foreign, two clusters would form. A node without credentials names its cluster in its hello, and one with a generated
 * secret in a notice of the same format. A node with TLS cannot be recognized.
 */
public final class Outsiders {

  /** The wire version of a notice. A node of any release that receives an unknown version does not bootstrap. */
  static final int NOTICE = -2;

  private Outsiders() {}

  /** The reply of the node at an address to a client that does not authenticate. */
  public static byte[] notice(String cluster, Address self) {
    return new Hello(cluster, NOTICE, NodeId.NONE, self).toBytes();
  }

  /** Whether an outsider has responded at an address. */
  static boolean isAt(Address address, Hello self, PeerOptions options) {
    ConnectAttempt attempt = probe(address, self, options, options.sockets());
    if (attempt.outcome()
        == Outcome.DISTRUSTED) { // a node that replaces its connections briefly looks like that
      attempt = probe(address, self, options, options.sockets());
    }
    if (attempt.outcome() == Outcome.DISTRUSTED) {
      return names(probe(address, self, options, NodeSocketFactory.PLAIN), self);
    }
    Hello other = attempt.hello();
    return other != null && other.wire() == NOTICE && names(attempt, self);
  }

  /** Whether the distrusted listener at an address is an outsider, or does not tell in time. */
  static boolean mayBeAt(Address address, Hello self, PeerOptions options) {
    ConnectAttempt attempt = probe(address, self, options, NodeSocketFactory.PLAIN);
    return attempt.outcome() == Outcome.SILENT || names(attempt, self);
  }

  private static boolean names(ConnectAttempt attempt, Hello self) {
    Hello other = attempt.hello();
    return other != null && other.cluster().equals(self.cluster());
  }

  /** Begins an inquiry, to which even a starting node responds, and ends it after the hello. */
  private static ConnectAttempt probe(
      Address address, Hello self, PeerOptions options, NodeSocketFactory sockets) {
    ConnectAttempt attempt = new AddressResolver(address, options.self(), InetAddress::getAllByName)
        .search(host -> ConnectAttempt.to(
            new InetSocketAddress(host, address.port()),
            Inquiry.inquiryHello(self),
            options.timeoutMillis(),
            sockets));
    attempt.close();
    return attempt;
  }
}
