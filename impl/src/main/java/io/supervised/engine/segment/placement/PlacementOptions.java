package io.supervised.engine.segment.placement;

import io.supervised.engine.child.bean.NodeLabels;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.registry.StoredSpec;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The settings that determine which nodes may run which children.
 *
 * @param labels of this node
 * @param eligible names or labels of the nodes that may run children other than per-node children; all nodes if it is
 *     empty; the same on all nodes
 */
public record PlacementOptions(Set<String> labels, Set<String> eligible) {

  public PlacementOptions {
    labels = Set.copyOf(labels);
    eligible = Set.copyOf(eligible);
  }

  /** The options of a node without any configuration. */
  public static PlacementOptions defaults() {
    return new PlacementOptions(Set.of(), Set.of());
  }

  /** The same for a node with these beans. */
  public PlacementOptions with(Collection<String> beans) {
    Set<String> all = new HashSet<>(labels);
    all.addAll(BeanLabels.of(beans));
    return new PlacementOptions(all, eligible);
  }

  /** The same for a node with these releases of state classes. */
  public PlacementOptions announcing(Collection<StateLabel> states) {
    Set<String> all = new HashSet<>(labels);
    states.forEach(state -> all.add(state.text()));
    return new PlacementOptions(all, eligible);
  }

  /** The same for a node with a bean that declares these labels. */
  public PlacementOptions fitting(String bean, NodeLabels declared) {
    Set<String> all = new HashSet<>(labels);
    all.addAll(FitLabels.of(bean, declared, labels));
    return new PlacementOptions(all, eligible);
  }

  /** Whether a child may run on the node that has these options, if its segment is there. */
  public boolean allows(String node, StoredSpec spec) {
    return spec.constraint().equals(StoredSpec.ANYWHERE)
        || ConstraintText.effective(spec.constraint())
            .filter(where -> PlacementGroups.suits(BeanLabels.required(where), node, labels))
            .isPresent();
  }

  public boolean isEligible(Member member) {
    return eligible.isEmpty()
        || eligible.contains(member.name())
        || member.labels().stream().anyMatch(eligible::contains);
  }

  /** The eligible nodes, as text. */
  public String describe() {
    List<String> sorted = List.copyOf(new TreeSet<>(eligible));
    return sorted.isEmpty() ? "all" : String.join(",", sorted);
  }
}
