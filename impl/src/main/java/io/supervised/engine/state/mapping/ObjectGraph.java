package io.supervised.engine.state.mapping;

import io.supervised.engine.state.tree.Fingerprints;
import io.supervised.engine.state.tree.NodeKind;
import io.supervised.engine.state.tree.TreeNode;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/** Tracks object identity while a tree is built, and decides whether the tree can reproduce all references. */
final class ObjectGraph {
  private final IdentityHashMap<Object, TreeNode> nodes = new IdentityHashMap<>();
  private final IdentityHashMap<Object, Object> serializedIn = new IdentityHashMap<>(2);
  private final List<TreeNode> unsorted = new ArrayList<>();
  private boolean hasShared;
  private boolean entangled;

  TreeNode add(Object object, TreeNode node) {
    nodes.put(object, node);
    node.source(object);
    return node;
  }

  @Nullable
  TreeNode nodeOf(Object object) {
    TreeNode node = nodes.get(object);
    hasShared |= node != null;
    return node == null ? null : node.share();
  }

  /** In a cycle, the elements are incomplete until the whole tree is built. */
  void sortLater(TreeNode hashed) {
    unsorted.add(hashed);
  }

  /** Records that an object is part of the serial form of {@code owner}. */
  void serialized(Object inner, Object owner) {
    // Calendars share the tables of their time zone.
    if (inner != owner
        && hasIdentity(inner)
        && !(owner instanceof Calendar || owner instanceof TimeZone)) {
      entangled |= serializedIn.put(inner, owner) != null;
    }
  }

  private static boolean hasIdentity(Object object) {
    ValueType value = ValueType.forClass(object.getClass());
    ContainerType container = ContainerType.of(object);
    return !ValueType.isLeaf(object)
        && (value == null || value.mutable())
        && (container == null || container.freeze() == null)
        && !(object instanceof Enum
            || object instanceof Record
            || object instanceof Comparator
            || object instanceof Optional);
  }

  /** Returns the finished tree, or null if it would not reproduce the references. */
  @Nullable
  TreeNode finish(TreeNode root) {
    unsorted.forEach(Fingerprints::sort);
    for (Object object : serializedIn.keySet()) {
      entangled |= nodes.containsKey(object);
    }
    return entangled || (hasShared && !isConstructible(root, new HashMap<>())) ? null : root;
  }

  /** A record or immutable collection exists only after its content, which therefore cannot refer back to it. */
  private static boolean isConstructible(TreeNode node, Map<TreeNode, Boolean> available) {
    Boolean known = node.isShared() ? available.putIfAbsent(node, existsBeforeContent(node)) : null;
    if (known != null) {
      return known;
    }
    for (Object value : node.values()) {
      if (value instanceof TreeNode child && !isConstructible(child, available)) {
        return false;
      }
    }
    available.replace(node, true);
    return true;
  }

  private static boolean existsBeforeContent(TreeNode node) {
    Object source = node.source();
    ContainerType container = source == null ? null : ContainerType.of(source);
    return !(source instanceof Record)
        && node.kind() != NodeKind.WRAPPER
        && (container == null || container.freeze() == null);
  }
}
