package io.supervised.engine.codec.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node of a state. Each value is another node or a leaf: null, {@code Boolean}, {@code Integer}, {@code Long}, {@code Float},
 * {@code Double}, {@code String} or {@code byte[]}. Nodes have identity, and may be shared or form cycles. Not thread-safe.
 */
public final class TreeNode {
  private Shape shape;
  private @Nullable Object[] values;
  private @Nullable Object source;
  private int unknown;
  private boolean shared;

  public TreeNode(Shape shape, @Nullable Object... values) {
    this.shape = shape;
    this.values = values;
  }

  public Shape shape() {
    return shape;
  }

  public NodeKind kind() {
    return shape.kind();
  }

  public String type() {
    return shape.type().current();
  }

  /** The node's own array. */
  public @Nullable Object[] values() {
    return values;
  }

  public @Nullable Object field(String name) {
    int at = shape.indexOf(name);
    return at < 0 ? null : values[at];
  }

  /** A view of the values after the fields of a list or map. */
  public List<@Nullable Object> elements() {
    return Arrays.asList(values).subList(shape.fields().size(), values.length);
  }

  /** Replaces the content; the last {@code unknown} fields do not exist in this release. */
  public void set(Shape shape, @Nullable Object[] values, int unknown) {
    this.shape = shape;
    this.values = values;
    this.unknown = unknown;
  }

  /** The number of values before the unknown ones. */
  public int known() {
    return values.length - unknown;
  }

  public boolean hasUnknown() {
    return unknown > 0;
  }

  /** The object that this node was made from or bound to. */
  public @Nullable Object source() {
    return source;
  }

  public void source(@Nullable Object object) {
    source = object;
  }

  public boolean isShared() {
    return shared;
  }

  /** Must be called when a second reference to this node is made. */
  public TreeNode share() {
    shared = true;
    return this;
  }

  /** This node and all that it reaches, each once, parents first. */
  public List<TreeNode> reachable(boolean withUnknown) {
    List<TreeNode> nodes = new ArrayList<>(List.of(this));
    Set<TreeNode> seen = new HashSet<>(nodes);
    for (int next = 0; next < nodes.size(); next++) {
      TreeNode node = nodes.get(next);
      for (int at = 0; at < (withUnknown ? node.values.length : node.known()); at++) {
        if (node.values[at] instanceof TreeNode child && (!child.shared || seen.add(child))) {
          nodes.add(child);
        }
      }
    }
    return nodes;
  }

  /** The value inside any wrappers. */
  public static @Nullable Object unwrap(@Nullable Object value) {
    Object inner = value;
    for (int depth = 0;
        depth < StateDocument.MAX_DEPTH
            && inner instanceof TreeNode node
            && node.kind() == NodeKind.WRAPPER;
        depth++) {
      inner = node.values[0];
    }
    return inner;
  }
}
