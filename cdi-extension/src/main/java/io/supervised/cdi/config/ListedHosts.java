package io.supervised.cdi.config;

import io.supervised.engine.cluster.peer.NodePorts;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the listed hosts. A new machine, such as a pod, may start before DNS has its name.
 *
 * @param dns resolves names to addresses
 */
record ListedHosts(List<NodePorts> places, Lookup dns) {

  private static final Duration PAUSE = Duration.ofMillis(200);

  /** Resolves a host name. */
  interface Lookup {
    InetAddress find(String host) throws UnknownHostException;
  }

  ListedHosts {
    places = List.copyOf(places);
  }

  /** Returns the entries that belong to this machine. While there are none, waits for unknown names to resolve. */
  List<NodePorts> here(Duration patience) {
    long deadline = System.nanoTime() + patience.toNanos();
    boolean told = false;
    while (true) {
      List<String> unknown = unknown(); // first, since a name may resolve meanwhile
      List<NodePorts> here = places.stream().filter(this::isHere).toList();
      if (!here.isEmpty() || unknown.isEmpty() || System.nanoTime() - deadline >= 0) {
        return here;
      }
      if (!told) {
        ConfigLog.LOG.unknownHosts(unknown, patience);
        told = true;
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  /** Returns the host names that do not resolve. */
  List<String> unknown() {
    return places.stream()
        .map(NodePorts::host)
        .distinct()
        .filter(host -> address(host) == null)
        .toList();
  }

  /** Whether the list has this address and port under any name. */
  boolean hasAliasOf(NodePorts other) {
    InetAddress address = address(other.host());
    return address != null
        && places.stream()
            .anyMatch(
                place -> place.port() == other.port() && address.equals(address(place.host())));
  }

  /** Whether a listed name is this machine's, even if the DNS still has the address of a previous pod. */
  boolean names(String machine) {
    return places.stream().anyMatch(place -> (place.host() + ".").startsWith(machine + "."));
  }

  boolean areLoopback() {
    return places.stream().map(place -> address(place.host())).allMatch(ListedHosts::isLoopback);
  }

  private static boolean isLoopback(@Nullable InetAddress address) {
    return address != null && address.isLoopbackAddress();
  }

  private boolean isHere(NodePorts place) {
    InetAddress address = address(place.host());
    try {
      return address != null && NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException unknown) {
      return false;
    }
  }

  private @Nullable InetAddress address(String host) {
    try {
      return dns.find(host);
    } catch (UnknownHostException unknown) {
      return null;
    }
  }
}
