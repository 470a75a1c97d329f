package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.TreeNode;
import org.jspecify.annotations.Nullable;

/** The position of a traversal, such as {@code order.lines[3].price}. Map entries of stored values are numbered, because keys are data. */
public final class FieldPath {

  /** The type of a root whose paths are written as {@link io.supervised.SerializationException#path} documents them for calls. */
  static final String CALL = "call";

  private static final int MAX_LENGTH = 120;

  /** The text of a deeper path is truncated before this step, so further steps are not linked. */
  private static final int MAX_STEPS = 64;

  private final @Nullable FieldPath parent;
  private final Shape shape;
  private final int depth;
  private static final int MAX_KEY = 40;

  int index;
  private @Nullable Object key;

  public FieldPath(@Nullable FieldPath parent, Shape shape) {
    this.parent = parent != null && parent.depth > MAX_STEPS ? parent.parent : parent;
    this.shape = shape;
    this.depth = parent == null ? 1 : parent.depth + 1;
  }

  /** Moves this path to a value of its node. */
  public FieldPath at(int value) {
    index = value;
    return this;
  }

  /** The same for a value of a map in a call, whose path names the key. */
  FieldPath at(int value, @Nullable Object key) {
    this.key = key;
    return at(value);
  }

  private String entry(int number) {
    Object name = key instanceof TreeNode constant && constant.kind() == NodeKind.ENUM
        ? constant.shape().fields().get(0).current()
        : key;
    String text =
        name == null || name instanceof TreeNode ? String.valueOf(number) : name.toString();
    return text.length() <= MAX_KEY ? text : text.substring(0, MAX_KEY) + "...";
  }

  /** A copy that stays at this position while the traversal continues. */
  FieldPath fixed() {
    return new FieldPath(parent == null ? null : parent.fixed(), shape).at(index, key);
  }

  private String separator() {
    return parent != null ? parent.separator() : shape.type().current().equals(CALL) ? " -> " : ".";
  }

  @Override
  public String toString() {
    String start = parent == null ? "" : parent.toString();
    int element = index - shape.fields().size();
    if (start.length() > MAX_LENGTH) {
      return start.substring(0, MAX_LENGTH) + "...";
    } else if (element < 0) {
      return (parent == null ? "" : start + separator())
          + shape.fields().get(index).current();
    }
    return switch (shape.kind()) {
      case LIST -> start + "[" + element + "]";
      case MAP -> start + "[" + entry(element / 2) + (element % 2 == 0 ? "].key" : "]");
      default -> start;
    };
  }
}
