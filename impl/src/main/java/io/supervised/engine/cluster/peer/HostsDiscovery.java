package io.supervised.engine.cluster.peer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Discovers nodes from a fixed list, with one node at each address.
 *
 * @param self the address of this node, which is not in the list if the node is unlisted
 */
public record HostsDiscovery(NodePorts self, List<NodePorts> endpoints) implements Discovery {

  private static final int TIMEOUT_MILLIS = 300;

  public HostsDiscovery {
    endpoints = List.copyOf(endpoints);
  }

  public boolean isUnlisted() {
    return !endpoints.contains(self);
  }

  @Override
  public <V> V selectEndpoint(Duration timeout, EndpointAction<V> action) throws Exception {
    return action.at(self);
  }

  @Override
  public boolean hasOtherListener(NodePorts except) {
    return endpoints.stream().anyMatch(endpoint -> !endpoint.equals(except) && listens(endpoint));
  }

  private static boolean listens(NodePorts endpoint) {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(endpoint.host(), endpoint.lifeAddress().port()), TIMEOUT_MILLIS);
      return true;
    } catch (IOException unreachable) {
      return false;
    }
  }

  @Override
  public String nameAt(NodePorts endpoint) {
    return "node-" + endpoint.host().replace(':', '-') + "-" + endpoint.port();
  }

  /** A majority, so that a cluster bootstraps and runs without the rest. */
  @Override
  public int defaultQuorum() {
    return endpoints.size() / 2 + 1;
  }

  @Override
  public String describe() {
    return endpoints.stream().map(NodePorts::toString).sorted().collect(Collectors.joining(","));
  }

  @Override
  public String describeTrust() {
    return "Messages are neither encrypted nor authenticated: any client that can reach the"
        + " port is trusted";
  }
}
