package io.supervised.engine.core.member;

import io.supervised.ClusterNode;
import java.util.Set;
import java.util.UUID;

/**
 * The identity and configuration that a node announces.
 *
 * @param address of its life socket
 * @param data its address in the data grid, by which the consistent hash names it
 * @param labels those that its administrator has set, and internal ones such as the format level
 */
public record Member(
    NodeId id,
    String name,
    Address address,
    UUID data,
    ClusterSettings settings,
    Set<String> labels) {

  public Member {
    labels = Set.copyOf(labels);
  }

  public ClusterNode asNode() {
    return new ClusterNode(name, id.incarnation());
  }

  public Member withLabels(Set<String> others) {
    return new Member(id, name, address, data, settings, others);
  }

  public Member nextIncarnation(Set<String> nextLabels) {
    return new Member(id.next(), name, address, data, settings, nextLabels);
  }
}
