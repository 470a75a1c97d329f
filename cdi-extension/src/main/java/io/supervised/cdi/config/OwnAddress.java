package io.supervised.cdi.config;

import io.supervised.engine.cluster.peer.Dns;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the address of a node that is on no host list. */
final class OwnAddress {

  private OwnAddress() {}

  /**
   * Returns the configured address, or else the service's DNS address that belongs to this machine. Until DNS has one, returns the address
   * of the host name, as in a pod.
   */
  static InetAddress among(String service, Optional<String> configured, Dns dns) {
    if (configured.isPresent()) {
      Optional<InetAddress> given = all(configured.get(), dns).findFirst();
      if (given.isPresent()) {
        return given.get();
      }
    }
    return all(service, dns).filter(OwnAddress::isHere).findFirst().orElseGet(OwnAddress::ofName);
  }

  static String hostName() {
    return ofName().getHostName().split("\\.", 2)[0];
  }

  /** Empty if the name is unknown, or the wildcard address. */
  static Optional<InetAddress> named(String name) {
    return all(name, InetAddress::getAllByName)
        .filter(address -> !address.isAnyLocalAddress())
        .findFirst();
  }

  /** The address of the host name. Where that is a loopback address, the only other one, preferring IPv4; empty if there are several. */
  static Optional<InetAddress> ofMachine() {
    InetAddress named = ofName();
    if (!named.isLoopbackAddress()) {
      return Optional.of(named);
    }
    try {
      List<InetAddress> all = NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
          .toList();
      List<InetAddress> ipv4 =
          all.stream().filter(Inet4Address.class::isInstance).toList();
      List<InetAddress> usable = ipv4.isEmpty() ? all : ipv4;
      return usable.size() > 1
          ? Optional.empty()
          : Optional.of(usable.isEmpty() ? named : usable.get(0));
    } catch (SocketException unknown) {
      return Optional.empty();
    }
  }

  private static Stream<InetAddress> all(String name, Dns dns) {
    try {
      return Stream.of(dns.find(name));
    } catch (UnknownHostException notYet) {
      return Stream.empty();
    }
  }

  private static boolean isHere(InetAddress address) {
    try {
      return NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException unknown) {
      return false;
    }
  }

  private static InetAddress ofName() {
    try {
      return InetAddress.getLocalHost();
    } catch (UnknownHostException nameless) {
      return InetAddress.getLoopbackAddress();
    }
  }
}
