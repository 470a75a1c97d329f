package io.supervised.engine.peer;

import io.supervised.engine.core.Address;
import io.supervised.engine.peer.ConnectAttempt.Outcome;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the address of a node to a host. A name can have several addresses and changes when a pod restarts,
 * while the JDK caches DNS answers for 30 seconds.
 */
final class AddressResolver {

  private final Address address;
  private final Address self;
  private final Dns dns;
  private final AtomicReference<@Nullable InetAddress> visitor = new AtomicReference<>();
  private volatile @Nullable InetAddress met;

  AddressResolver(Address address, Address self, Dns dns) {
    this.address = address;
    this.self = self;
    this.dns = dns;
  }

  /** Records the host from which a node with this address has connected, so that the next search also tries it. */
  void calledFrom(InetAddress machine) {
    visitor.set(machine);
  }

  /**
   * Tries each host until the node answers, starting with the one where it last answered. The result is a refusal only if all
   * hosts refuse, because a refusal by another host proves nothing about the previous incarnation.
   */
  ConnectAttempt search(Function<InetAddress, ConnectAttempt> attempt) {
    Set<InetAddress> machines = machines();
    ConnectAttempt result = null;
    for (InetAddress machine : machines) {
      ConnectAttempt found = attempt.apply(machine);
      if (found.isFrom(address)) {
        return met(machine, found, result);
      }
      if (result == null || result.outcome() == Outcome.REFUSED) {
        result = found;
      } else {
        found.close();
      }
    }
    InetAddress called = visitor.getAndSet(null);
    if (called != null && !machines.contains(called)) {
      ConnectAttempt found = attempt.apply(called);
      if (found.isFrom(address)) {
        return met(called, found, result);
      }
      found.close(); // a proxy or NAT may have hidden its real address
    }
    return result == null ? ConnectAttempt.SILENT : result;
  }

  private ConnectAttempt met(
      InetAddress machine, ConnectAttempt found, @Nullable ConnectAttempt other) {
    met = machine;
    if (other != null) {
      other.close();
    }
    return found;
  }

  private Set<InetAddress> machines() {
    Set<InetAddress> machines = new LinkedHashSet<>();
    InetAddress before = met;
    if (before != null) {
      machines.add(before);
    }
    try {
      Class<?> family = dns.find(self.host())[0].getClass(); // the same for all nodes
      Stream.of(dns.find(address.host())).filter(family::isInstance).forEach(machines::add);
    } catch (UnknownHostException notNow) {
      PeerLog.LOG.tracef("the DNS does not know %s", address);
    }
    return machines;
  }
}
