package io.supervised;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Restricts the nodes on which a child may run.
 *
 * <p>A name keeps the placement of its first start, even after the child is terminated, until the
 * whole cluster restarts without a store. Only {@link Supervisor#move} changes it. A cluster
 * supports at most 128 different placements.
 */
public sealed interface Constraint {

  /**
   * Prefers one node. While that node is not a member, the child runs on another one.
   *
   * @param node the node name, which need not be a current member
   */
  record OnNode(String node) implements Constraint {

    @Override
    public String toString() {
      return "on node '" + node + "' if it is there";
    }
  }

  /**
   * Requires one node. While that node is not a member, the child does not run and calls wait until
   * their deadlines.
   *
   * @param node the node name, which need not be a current member
   */
  record OnlyOn(String node) implements Constraint {

    @Override
    public String toString() {
      return "only on node '" + node + "'";
    }
  }

  /**
   * Requires a node with all the given labels ({@code supervised.node.labels}). While there is
   * none, the child does not run and calls wait until their deadlines.
   *
   * @param labels at least one label
   */
  record WithLabels(Set<String> labels) implements Constraint {

    /**
     * Creates the constraint.
     *
     * @param labels the labels, which are copied
     */
    public WithLabels {
      labels = Set.copyOf(labels);
    }

    @Override
    public String toString() {
      return "on nodes with "
          + new TreeSet<>(labels).stream().collect(Collectors.joining("' and '", "'", "'"));
    }
  }

  /**
   * Colocates a child with another child and inherits its constraint: while no node qualifies,
   * neither runs. The other child must be declared by a bean or have been started before; it may
   * have been terminated since.
   *
   * @param child the name of the other child, which must not be an
   *     {@link Supervised#everyNode() everyNode} child
   */
  record NearTo(String child) implements Constraint {

    @Override
    public String toString() {
      return "on the node of child '" + child + "'";
    }
  }
}
