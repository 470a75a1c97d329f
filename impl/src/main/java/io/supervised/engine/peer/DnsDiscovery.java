package io.supervised.engine.peer;

import java.net.Inet6Address;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Nodes at the addresses that the DNS has for one name, as it has those of the pods behind a headless service. They come and go.
 *
 * @param service the name
 * @param self the place of this node, whether the DNS has it yet or not
 * @param dns finds all addresses of a name
 */
public record DnsDiscovery(String service, NodePorts self, Dns dns) implements Discovery {

  /** Where nodes are at the moment; may wait for the DNS. */
  @Override
  public List<NodePorts> places() {
    List<NodePorts> places = new ArrayList<>(List.of(self));
    try {
      // nodes listen in one address family; the other one has the same nodes again
      boolean ipv6 = self.host().contains(":");
      Stream.of(dns.find(service))
          .filter(address -> (address instanceof Inet6Address) == ipv6)
          .map(address -> new NodePorts(address.getHostAddress(), self.port()))
          .filter(place -> !place.equals(self))
          .forEach(places::add);
    } catch (UnknownHostException notYet) {
      PeerLog.LOG.debugf("the DNS does not know '%s'", service);
    }
    return places;
  }

  @Override
  public Optional<String> diagnosis() {
    try {
      dns.find(service);
      return Optional.empty();
    } catch (UnknownHostException unknown) {
      return Optional.of(PeerLog.LOG.unknownService(service));
    }
  }

  private HostsDiscovery now() {
    return new HostsDiscovery(self, places());
  }

  @Override
  public <V> V settle(Duration patience, Settling<V> settling) throws Exception {
    diagnosis().ifPresent(PeerLog.LOG::warn);
    return settling.at(self);
  }

  @Override
  public boolean isAnybodyThere(NodePorts except) {
    return now().isAnybodyThere(except);
  }

  @Override
  public String nameAt(NodePorts place) {
    return now().nameAt(place);
  }

  /** The least that keeps two nodes that do not see each other from beginning two clusters. */
  @Override
  public int defaultQuorum() {
    return 2;
  }

  @Override
  public String describe() {
    return "dns:" + service + ":" + self.port();
  }

  @Override
  public String trust() {
    return now().trust();
  }

  @Override
  public boolean changes() {
    return true;
  }
}
