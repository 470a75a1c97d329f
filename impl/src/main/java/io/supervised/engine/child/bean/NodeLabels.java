package io.supervised.engine.child.bean;

import java.util.Set;

/**
 * The node labels that a bean declares for its children.
 *
 * @param required a node must have all of them
 * @param preferred the node that has the most of them is chosen
 */
public record NodeLabels(Set<String> required, Set<String> preferred) {

  /** Those of a bean that runs on any node. */
  public static final NodeLabels NONE = new NodeLabels(Set.of(), Set.of());

  public NodeLabels {
    required = Set.copyOf(required);
    preferred = Set.copyOf(preferred);
  }

  public boolean isEmpty() {
    return required.isEmpty() && preferred.isEmpty();
  }
}
