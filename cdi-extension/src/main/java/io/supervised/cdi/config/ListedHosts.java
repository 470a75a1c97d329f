package io.supervised.cdi.config;

import io.supervised.engine.peer.NodePorts;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * What the DNS knows of listed hosts. A machine that has just been made, such as a pod, may start before its own name is there.
 *
 * @param dns finds addresses by names
 */
record ListedHosts(List<NodePorts> places, Lookup dns) {

  private static final Duration PAUSE = Duration.ofMillis(200);

  /** By which an address is found. */
  interface Lookup {
    InetAddress find(String host) throws UnknownHostException;
  }

  ListedHosts {
    places = List.copyOf(places);
  }

  /** Those that are of this machine; if there are none yet, waits for names that are unknown. */
  List<NodePorts> here(Duration patience) {
    long deadline = System.nanoTime() + patience.toNanos();
    boolean told = false;
    while (true) {
      List<String> unknown = unknown(); // first, since a name may become known meanwhile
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

  /** Those without an address. */
  List<String> unknown() {
    return places.stream()
        .map(NodePorts::host)
        .distinct()
        .filter(host -> address(host) == null)
        .toList();
  }

  /** Whether the list has this place under any name. */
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
