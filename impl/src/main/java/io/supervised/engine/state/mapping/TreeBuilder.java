package io.supervised.engine.state.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.References;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.state.tree.LimitExceededException;
import io.supervised.engine.state.tree.NodeKind;
import io.supervised.engine.state.tree.Shape;
import io.supervised.engine.state.tree.StateDocument;
import io.supervised.engine.state.tree.TreeNode;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the tree of one state from the application's objects. An object with a custom serial form becomes one opaque node. */
public final class TreeBuilder {
  private final BeanSchema schema;
  private final StateSerialization serialization;
  private @Nullable ObjectGraph graph;
  private long size;

  public TreeBuilder(BeanSchema schema, StateSerialization serialization) {
    this.schema = schema;
    this.serialization = serialization;
  }

  /**
   * Returns null if only Java serialization of the whole state preserves its references.
   *
   * @throws LimitExceededException if the tree has more values than the state may have bytes
   */
  public @Nullable TreeNode build(Shape root, @Nullable Object[] values) {
    TreeNode tree = convert(new TreeNode(root, values.clone()), null);
    return graph == null ? tree : graph.finish(tree);
  }

  /** A node for one value of a frame that holds a whole state. */
  public static TreeNode part(String type, TreeNode frame, int index) {
    return new TreeNode(Shape.of(NodeKind.SERIALIZED, type), frame.share(), index);
  }

  /** A tree whose objects are all in one frame, the value of field {@code i} at {@code first + i * step}. */
  public static TreeNode ofFrame(
      Shape root, @Nullable Object[] values, TreeNode frame, int first, int step) {
    @Nullable Object[] parts = values.clone();
    for (int at = 0; at < parts.length; at++) {
      Object value = parts[at];
      if (value != null && !ValueType.isLeaf(value) && !(value instanceof TreeNode)) {
        parts[at] = part(value.getClass().getName(), frame, first + at * step);
      }
    }
    return new TreeNode(root, parts);
  }

  public static TreeNode frame(byte[] bytes) {
    return new TreeNode(ValueType.BYTES.shape(), new Object[] {bytes});
  }

  /** Created on demand, because most small states have only leaves. */
  private ObjectGraph graph() {
    if (graph == null) {
      graph = new ObjectGraph();
    }
    return graph;
  }

  /** Replaces the objects in a node by their nodes. */
  private TreeNode convert(TreeNode node, @Nullable FieldPath parent) {
    if (parent != null && parent.depth() > StateDocument.MAX_DEPTH) {
      throw serialization.tooDeep(node.type(), parent.toString(), StateDocument.MAX_DEPTH);
    }
    @Nullable Object[] values = node.values();
    FieldPath path = null;
    for (int at = 0; at < values.length; at++) {
      if (!ValueType.isLeaf(values[at])) {
        path = path == null ? new FieldPath(parent, node.shape()) : path;
        values[at] = node(requireNonNull(values[at]), path.at(at));
      }
    }
    return node;
  }

  TreeNode node(Object object, FieldPath path) {
    if (object instanceof TreeNode ready) {
      return ready;
    } else if (object instanceof Enum<?> constant) {
      return new TreeNode(
          requireNonNull(allowed(constant.getDeclaringClass(), path).constants().get(constant)));
    }
    TreeNode seen = graph == null ? null : graph.nodeOf(object);
    if (seen != null) {
      return seen;
    }
    TreeNode jdk = object instanceof Record ? null : jdkNode(object, path);
    if (jdk != null) {
      return jdk;
    }
    References.Reference child = serialization.references().of(object);
    if (child != null) {
      return fields(child, schema.model(child.getClass()), path);
    }
    return switch (schema.model(object.getClass()).shape().kind()) {
      case OBJECT -> fields(object, allowed(object.getClass(), path), path);
      case LIST -> array(object, allowed(object.getClass(), path), path);
      default -> serialized(object, path);
    };
  }

  private @Nullable TreeNode jdkNode(Object object, FieldPath path) {
    ValueType value = ValueType.forClass(object.getClass());
    Object leaf = value == null ? null : value.toLeaf().apply(object);
    if (value != null && leaf != null) {
      TreeNode node = new TreeNode(value.shape(), leaf);
      return value.mutable() ? graph().add(object, node) : node;
    }
    ContainerType container = ContainerType.of(object);
    if (container != null) {
      return container(object, container, path);
    }
    WrapperType wrapper = WrapperType.forClass(object.getClass());
    if (wrapper == null) {
      return null;
    }
    TreeNode node = new TreeNode(wrapper.shape(), wrapper.unwrap().apply(object));
    if (wrapper.isOptional()) {
      return convert(node, path);
    }
    synchronized (object) { // the lock of a synchronized view
      return convert(graph().add(object, node), path);
    }
  }

  private ClassModel allowed(Class<?> type, FieldPath path) {
    if (!serialization.allows(type)) {
      throw serialization.notAllowed(type, path.toString());
    }
    return schema.model(type);
  }

  private TreeNode fields(Object object, ClassModel model, FieldPath path) {
    @Nullable Object[] values = new Object[count(model.fields().size())];
    try {
      for (int at = 0; at < values.length; at++) {
        values[at] = model.fields().get(at).get(object);
      }
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
    return convert(graph().add(object, new TreeNode(model.shape(), values)), path);
  }

  private TreeNode array(Object array, ClassModel model, FieldPath path) {
    Object[] values = new Object[count(Array.getLength(array))];
    Arrays.setAll(values, at -> Array.get(array, at));
    return convert(graph().add(array, new TreeNode(model.shape(), values)), path);
  }

  /** Uses {@code forEach}, which holds the lock of a synchronized collection and detects concurrent changes of others. */
  private TreeNode container(Object container, ContainerType type, FieldPath path) {
    List<@Nullable Object> values = new ArrayList<>(1
        + count(
            container instanceof Map<?, ?> map
                ? 2 * map.size()
                : ((Collection<?>) container).size()));
    if (!type.shape().fields().isEmpty()) {
      values.add(ContainerType.parameter(container));
    }
    if (container instanceof Map<?, ?> map) {
      map.forEach((key, value) -> {
        values.add(key);
        values.add(value);
      });
    } else {
      ((Collection<?>) container).forEach(values::add);
    }
    TreeNode node = new TreeNode(type.shape(), values.toArray());
    if (values.isEmpty() && type.freeze() != null) {
      return node; // unrelated fields share the JDK's empty constants
    }
    convert(graph().add(container, node), path);
    if (type.hashed()) {
      graph().sortLater(node);
    }
    return node;
  }

  private TreeNode serialized(Object object, FieldPath path) {
    Object copy = serialization.copyOfView(object);
    if (copy != null) {
      return graph().add(object, node(copy, path));
    }
    byte[] bytes =
        serialization.encode(object, path.toString(), inner -> graph().serialized(inner, object));
    var unused = count(bytes.length);
    return graph()
        .add(object, new TreeNode(schema.model(object.getClass()).shape(), frame(bytes), 0));
  }

  private int count(int values) {
    size += values;
    if (size > serialization.maxBytes()) {
      throw new LimitExceededException(false);
    }
    return values;
  }
}
