package io.supervised.engine.codec.tree;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Carries the fields that this release does not know from each tree of a child to the next. Immutable. */
public final class UnknownValues {
  /** The known nodes of the previous tree; only its root if nothing else matters. */
  private final List<TreeNode> previous;

  private UnknownValues(List<TreeNode> previous) {
    this.previous = previous;
  }

  /** Those of a tree that was bound or has received them; null if it has none. */
  public static @Nullable UnknownValues of(TreeNode root) {
    List<TreeNode> nodes = root.reachable(false);
    if (nodes.stream().noneMatch(TreeNode::hasUnknown)) {
      return null;
    }
    TreeNode rest = unknownPart(root);
    boolean rootOnly = nodes.stream().skip(1).noneMatch(TreeNode::hasUnknown)
        && rest.reachable(true).stream().noneMatch(TreeNode::isShared);
    return new UnknownValues(rootOnly ? List.of(rest) : nodes);
  }

  static TreeNode unknownPart(TreeNode node) {
    int size = node.values().length;
    TreeNode part = new TreeNode(node.shape());
    part.set(
        node.shape().withFields(node.shape().fields().subList(node.known(), size)),
        Arrays.copyOfRange(node.values(), node.known(), size),
        size - node.known());
    return part;
  }

  /** The objects of the previous tree, by identity. */
  Set<Object> objects() {
    Set<Object> objects = Collections.newSetFromMap(new IdentityHashMap<>());
    previous.forEach(node -> objects.add(node.source()));
    return objects;
  }

  public boolean areNested() {
    return previous.stream().skip(1).anyMatch(TreeNode::hasUnknown);
  }

  /** Adds the values to the next tree, and returns those to add to the one after it. */
  public @Nullable UnknownValues addTo(TreeNode root) {
    if (previous.size() == 1) {
      append(previous.get(0), root, name -> name);
      return this;
    }
    List<TreeNode> nodes = root.reachable(false);
    PredecessorMatcher succession = new PredecessorMatcher(previous, nodes);
    Map<TreeNode, TreeNode> copies = new HashMap<>();
    for (TreeNode node : nodes) {
      TreeNode old = succession.predecessor(node);
      if (old != null && old.hasUnknown() && !node.hasUnknown() && old.type().equals(node.type())) {
        append(old, node, name -> name);
        relink(node, succession::sameObject, copies);
      }
    }
    return of(root);
  }

  static void append(TreeNode old, TreeNode node, UnaryOperator<Name> naming) {
    int known = node.values().length;
    int unknown = old.values().length - old.known();
    List<Name> fields = new ArrayList<>(node.shape().fields());
    old.shape().fields().stream().skip(old.known()).map(naming).forEach(fields::add);
    @Nullable Object[] values = Arrays.copyOf(node.values(), known + unknown);
    System.arraycopy(old.values(), old.known(), values, known, unknown);
    List<String> retained = fields.stream()
        .skip(known)
        .filter(field -> !CarriedFields.MARK.equals(field.initial()))
        .map(Name::current)
        .toList();
    node.set(old.shape().withFields(fields).withRemoved(retained), values, unknown);
  }

  /** An unknown value may refer to a known object, which has a new node. Copies, so that a failed snapshot leaves the old tree intact. */
  static void relink(
      TreeNode start,
      Function<TreeNode, @Nullable TreeNode> sameObject,
      Map<TreeNode, TreeNode> copies) {
    Deque<TreeNode> pending = new ArrayDeque<>(List.of(start));
    for (TreeNode node = pending.poll(); node != null; node = pending.poll()) {
      for (int at = node == start ? start.known() : 0; at < node.values().length; at++) {
        if (node.values()[at] instanceof TreeNode old) {
          TreeNode existing = copies.containsKey(old) ? copies.get(old) : sameObject.apply(old);
          if (existing != null && old.isShared()) {
            node.values()[at] = existing.share();
          } else {
            TreeNode copy = new TreeNode(old.shape(), old.values().clone());
            copies.put(old, copy);
            node.values()[at] = copy;
            pending.add(copy);
          }
        }
      }
    }
  }
}
