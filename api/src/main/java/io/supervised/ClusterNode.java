package io.supervised;

import java.util.UUID;

/**
 * One incarnation of a cluster member. A node that restarts under the same name is a different
 * {@code ClusterNode}.
 *
 * @param name the value of {@code supervised.node.name}, unique among the current members
 * @param incarnation a random id that is generated when the node starts and never reused
 */
public record ClusterNode(String name, UUID incarnation) {

  @Override
  public String toString() {
    return name;
  }
}
