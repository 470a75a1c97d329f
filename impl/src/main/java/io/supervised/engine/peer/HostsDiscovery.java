package io.supervised.engine.peer;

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
public record HostsDiscovery(NodePorts self, List<NodePorts> places) implements Discovery {

  private static final int PATIENCE_MILLIS = 300;

  public HostsDiscovery {
    places = List.copyOf(places);
  }

  public boolean isUnlisted() {
    return !places.contains(self);
  }

  @Override
  public <V> V settle(Duration patience, Settling<V> settling) throws Exception {
    return settling.at(self);
  }

  @Override
  public boolean isAnybodyThere(NodePorts except) {
    return places.stream().anyMatch(place -> !place.equals(except) && listens(place));
  }

  private static boolean listens(NodePorts place) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(place.host(), place.life().port()), PATIENCE_MILLIS);
      return true;
    } catch (IOException nobody) {
      return false;
    }
  }

  @Override
  public String nameAt(NodePorts place) {
    return "node-" + place.host().replace(':', '-') + "-" + place.port();
  }

  /** A majority, so that a cluster bootstraps and runs without the rest. */
  @Override
  public int defaultQuorum() {
    return places.size() / 2 + 1;
  }

  @Override
  public String describe() {
    return places.stream().map(NodePorts::toString).sorted().collect(Collectors.joining(","));
  }

  @Override
  public String trust() {
    return "Messages are neither encrypted nor authenticated: any client that can reach the"
        + " port is trusted";
  }
}
