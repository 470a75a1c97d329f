package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.TreeNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The cycles of a tree, found in the order in which {@link TreeBinder} visits its nodes. */
final class Cycles {

  private final Set<TreeNode> leadingToCycle = new HashSet<>();
  private @Nullable BackReference unresolvable;

  /** A reference to an enclosing node. */
  record BackReference(FieldPath path, TreeNode target) {}

  private static final class Visit {
    final TreeNode node;
    final FieldPath path;
    int next;
    boolean open = true;

    Visit(TreeNode node, @Nullable FieldPath parent) {
      this.node = node;
      this.path = new FieldPath(parent, node.shape());
    }
  }

  Cycles(TreeNode root) {
    Map<TreeNode, Visit> shared = new HashMap<>();
    Deque<Visit> stack = new ArrayDeque<>(List.of(new Visit(root, null)));
    for (Visit top = stack.peek(); top != null; top = stack.peek()) {
      if (top.next == top.node.values().length) {
        stack.pop().open = false;
        if (leadsToCycle(top.node) && !stack.isEmpty()) {
          leadingToCycle.add(stack.element().node);
        }
      } else if (top.node.values()[top.next++] instanceof TreeNode child) {
        FieldPath path = top.path.at(top.next - 1);
        Visit earlier = child.isShared() ? shared.get(child) : null;
        if (earlier == null) {
          stack.push(new Visit(child, path));
          if (child.isShared()) {
            shared.put(child, stack.element());
          }
        } else if (earlier.open || leadsToCycle(child)) {
          leadingToCycle.add(top.node);
          if (earlier.open && unresolvable == null && !exists(earlier)) {
            unresolvable = new BackReference(path.fixed(), child);
          }
        }
      }
    }
  }

  /** A record, wrapper or immutable collection exists only after its content, and a sorted collection only after its comparator. */
  private static boolean exists(Visit open) {
    Object source = open.node.source();
    ContainerType container = source == null ? null : ContainerType.of(source);
    return container == null
        ? !(source instanceof Record) && open.node.kind() != NodeKind.WRAPPER
        : container.freeze() == null && open.next > open.node.shape().fields().size();
  }

  /** Whether a value may still be incomplete after it was bound. */
  boolean leadsToCycle(@Nullable Object value) {
    return value instanceof TreeNode node && leadingToCycle.contains(node);
  }

  Set<TreeNode> leadingToCycle() {
    return leadingToCycle;
  }

  /** In a tree that was built from objects, the first reference to an object that does not exist yet when it is bound. */
  @Nullable
  BackReference unresolvable() {
    return unresolvable;
  }
}
