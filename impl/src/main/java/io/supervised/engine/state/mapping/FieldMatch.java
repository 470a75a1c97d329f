package io.supervised.engine.state.mapping;

import io.supervised.engine.state.tree.Name;
import io.supervised.engine.state.tree.Shape;
import io.supervised.engine.state.tree.TreeNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Assigns the fields of a stored shape to those of this release. An equal name takes precedence over a former one. */
final class FieldMatch {
  private final int[] targets;
  private final int[] order;
  private final Shape merged;
  private final int unknown;
  private final List<String> missing = new ArrayList<>();

  FieldMatch(Shape stored, Shape local) {
    targets = stored.fields().stream()
        .mapToInt(field -> local.indexOf(field.current()))
        .toArray();
    for (int target = 0; target < local.fields().size(); target++) {
      Name field = local.fields().get(target);
      if (stored.indexOf(field.current()) < 0) {
        int former = IntStream.range(0, targets.length)
            .filter(at -> targets[at] < 0 && stored.fields().get(at).matches(field))
            .findFirst()
            .orElse(-1);
        if (former < 0) {
          missing.add(field.current());
        } else {
          targets[former] = target;
        }
      }
    }
    order = IntStream.range(0, targets.length)
        .boxed()
        .sorted(Comparator.comparing(at -> targets[at] < 0 ? Integer.MAX_VALUE : targets[at]))
        .mapToInt(at -> at)
        .toArray();
    merged = local.withFields(IntStream.of(order)
        .mapToObj(
            at -> targets[at] < 0 ? stored.fields().get(at) : local.fields().get(targets[at]))
        .toList());
    unknown = (int) IntStream.of(targets).filter(target -> target < 0).count();
  }

  /** The local index of a stored field, or -1. */
  int target(int stored) {
    return targets[stored];
  }

  /** The local fields without a stored value. */
  List<String> missing() {
    return missing;
  }

  /** Gives a node the names and order of this release, followed by its unknown fields. */
  void normalize(TreeNode node) {
    @Nullable Object[] values = new Object[order.length];
    for (int at = 0; at < values.length; at++) {
      values[at] = node.values()[order[at]];
    }
    node.set(merged, values, unknown);
  }
}
