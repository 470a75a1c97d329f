package io.supervised.engine.cluster;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** The JGroups stack of a node. */
public final class JGroupsStack {

  private static final String JOIN_TIMEOUT_ALONE = "10ms";
  private static final String JOIN_TIMEOUT_WITH_PEERS = "3s";

  private JGroupsStack() {}

  /**
   * The stack as XML. A join waits for a coordinator's reply only if another node is listening: the first node need not wait, and a busy
   * peer gets the time it needs. If discovery may know only some of the nodes, these return all members, because the known ones may not
   * include the coordinator.
   */
  public static String xml(Discovery discovery, NodePorts self, List<NodePorts> endpoints) {
    return xml(discovery, self, endpoints, false);
  }

  /** With credentials, the coordinator may be an unlisted node. */
  static String xml(
      Discovery discovery, NodePorts self, List<NodePorts> endpoints, boolean authenticated) {
    boolean partial =
        discovery.isDynamic() || (authenticated && discovery instanceof HostsDiscovery);
    String hosts = endpoints.stream()
        .map(endpoint -> endpoint.host() + "[" + endpoint.port() + "]")
        .collect(Collectors.joining(","));
    return template()
        .replace("@bind@", self.host())
        .replace("@port@", Integer.toString(self.port()))
        .replace("@hosts@", hosts)
        .replace("@partial@", Boolean.toString(partial))
        .replace("@offset@", Integer.toString(NodePorts.DETECTOR_OFFSET))
        .replace(
            "@join@",
            discovery.hasOtherListener(self) ? JOIN_TIMEOUT_WITH_PEERS : JOIN_TIMEOUT_ALONE);
  }

  private static String template() {
    try (InputStream file = requireNonNull(
        JGroupsStack.class.getResourceAsStream("stack.xml"), "stack.xml is missing")) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
