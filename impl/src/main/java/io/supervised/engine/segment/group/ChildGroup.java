package io.supervised.engine.segment.group;

import io.supervised.Strategy;
import java.util.List;

/**
 * A group of children in which the end of one may restart others.
 *
 * @param children in the order in which they start
 */
public record ChildGroup(String name, Strategy strategy, List<String> children) {

  public ChildGroup {
    children = List.copyOf(children);
  }

  List<String> before(String child) {
    return children.subList(0, children.indexOf(child));
  }

  /** The children that start after the given one, and stop before it. */
  public List<String> after(String child) {
    return children.subList(children.indexOf(child) + 1, children.size());
  }

  List<String> others(String child) {
    return children.stream().filter(other -> !other.equals(child)).toList();
  }

  /** The children whose end also ends the given one. */
  List<String> dependenciesOf(String child) {
    return switch (strategy) {
      case ONE_FOR_ONE -> List.of();
      case ONE_FOR_ALL -> others(child);
      case REST_FOR_ONE -> before(child);
    };
  }
}
