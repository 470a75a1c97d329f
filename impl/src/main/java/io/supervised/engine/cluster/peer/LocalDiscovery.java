package io.supervised.engine.cluster.peer;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Discovers nodes on one machine. Each takes the first free port of a range on 127.0.0.1, and they join one at a time.
 *
 * @param port the first of the range
 * @param range the number of ports, and therefore the maximum number of nodes
 */
public record LocalDiscovery(int port, int range) implements Discovery {

  private static final String HOST = "127.0.0.1";

  @Override
  public List<NodePorts> endpoints() {
    return IntStream.range(port, port + range)
        .mapToObj(each -> new NodePorts(HOST, each))
        .toList();
  }

  @Override
  public <V> V selectEndpoint(Duration timeout, EndpointAction<V> action) throws Exception {
    return runExclusively(timeout, () -> action.at(firstFree()));
  }

  /** Runs an action that binds or probes ports of the range while no other node does, or else after the timeout. The port above the range is the lock. */
  public <V> V runExclusively(Duration timeout, Callable<V> action) throws Exception {
    return StartGate.runExclusively(port + range, timeout, action);
  }

  private NodePorts firstFree() {
    return endpoints().stream()
        .filter(Loopback::isFree)
        .findFirst()
        .orElseThrow(() -> PeerLog.LOG.noFreePort(
            port, port + range - 1, NodePorts.DETECTOR_OFFSET, NodePorts.LIFE_OFFSET));
  }

  @Override
  public boolean hasOtherListener(NodePorts except) {
    return endpoints().stream()
        .anyMatch(endpoint -> !endpoint.equals(except) && !Loopback.isFree(endpoint.port()));
  }

  @Override
  public String nameAt(NodePorts endpoint) {
    return "node-" + endpoint.port();
  }

  /** All addresses, because on one machine every address without a node refuses connections. */
  @Override
  public int defaultQuorum() {
    return range;
  }

  @Override
  public String describe() {
    return HOST + ":" + port + "-" + (port + range - 1);
  }

  @Override
  public String describeTrust() {
    return "Loopback only: every process of this machine is trusted";
  }
}
