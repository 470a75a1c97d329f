package io.supervised.engine.peer;

import io.supervised.engine.core.ClusterSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Discovers nodes that register in the application's database, which also decides which node bootstraps.
 *
 * @param outageTolerance how long children keep running while no voter reaches the database
 */
public record DatabaseDiscovery(NodePorts self, NodeTable table, Duration outageTolerance)
    implements Discovery {

  @Override
  public List<NodePorts> places() {
    return Stream.concat(Stream.of(self), table.addresses().stream().map(NodePorts::of))
        .distinct()
        .toList();
  }

  private HostsDiscovery registered() {
    return new HostsDiscovery(self, places());
  }

  @Override
  public <V> V settle(Duration patience, Settling<V> settling) throws Exception {
    return settling.at(self);
  }

  @Override
  public boolean isAnybodyThere(NodePorts except) {
    return registered().isAnybodyThere(except);
  }

  @Override
  public String nameAt(NodePorts place) {
    return registered().nameAt(place);
  }

  @Override
  public int defaultQuorum() {
    return 1;
  }

  @Override
  public String describe() {
    return ClusterSettings.DATABASE;
  }

  @Override
  public String trust() {
    return registered().trust();
  }

  @Override
  public boolean changes() {
    return true;
  }
}
