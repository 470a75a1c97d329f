package io.supervised.engine.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.SerializationException;
import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.References;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.adapter.Adapter;
import io.supervised.engine.codec.adapter.Adapters;
import io.supervised.engine.codec.tree.LimitExceededException;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.TreeNode;
import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Builds the tree of one state, message or call from the application's objects. An object with a custom serial form becomes one opaque
 * node. Throws a {@link SerializationException} with the field path for whatever could not be restored.
 */
public final class TreeBuilder {
  /** Bounds the recursion of wrappers: a node beyond so many references is converted after all nearer ones. */
  private static final int MAX_RECURSION = 128;

  private final BeanSchema schema;
  private final StateSerialization serialization;
  private final RestoreCheck check;
  private @Nullable ObjectGraph graph;
  private long size;
  private final Deque<OpenNode> open = new ArrayDeque<>(4);
  private @Nullable Deque<Runnable> deferred;

  /** Why the tree does not reproduce the references; null if it does. */
  private @Nullable String obstacle;

  private Cycles.@Nullable BackReference cycle;

  /** A node whose values are being converted, up to the position of its path. */
  private record OpenNode(TreeNode node, FieldPath path, boolean hashed) {}

  public TreeBuilder(BeanSchema schema, StateSerialization serialization) {
    this.schema = schema;
    this.serialization = serialization;
    this.check = new RestoreCheck(schema, serialization);
  }

  /**
   * Returns the tree of some fields. If only Java serialization of all of them preserves their references, they are parts of one frame.
   *
   * @throws LimitExceededException if the tree has more values than the state may have bytes
   */
  public TreeNode build(Shape root, @Nullable Object[] values) {
    TreeNode tree = byField(root, values);
    if (tree != null) {
      return tree;
    }
    String bean = schema.bean().getName();
    String reason = requireNonNull(obstacle);
    byte[] frame;
    try {
      frame = serialization.codec().encode(values, "value");
    } catch (SerializationException refused) {
      throw cycle == null
          ? EvolutionLog.LOG.notSerializableAsWhole(
              "A value of " + bean, refused.path(), reason, String.valueOf(refused.getMessage()))
          : EvolutionLog.LOG.cycle(cycle.target().type(), cycle.path().toString());
    }
    if (schema.isFirst("serialized")) {
      EvolutionLog.LOG.serializedAsWhole(bean, reason);
    }
    return ofFrame(root, values, frame(frame), 0, 1);
  }

  /** Whether {@link #build} has used Java serialization for all fields. */
  public boolean isSerializedAsWhole() {
    return obstacle != null;
  }

  /** As {@link #build}, but returns null instead of using Java serialization for all fields. */
  public @Nullable TreeNode byField(Shape root, @Nullable Object[] values) {
    TreeNode tree = convert(new TreeNode(root, values.clone()), null);
    convertDeferred();
    if (graph == null) {
      return tree;
    }
    if (schema.isStored()) { // a call passes a view as a copy
      graph.refuseLiveViews();
    }
    Cycles cycles = graph.finish(tree);
    cycle = cycles == null ? null : cycles.unresolvable();
    obstacle = cycle == null
        ? graph.sharedWithSerialForm()
        : "'" + cycle.path() + "' refers back to the enclosing "
            + cycle.target().type();
    if (obstacle == null) {
      obstacle = check.finish(tree, cycles);
    }
    return obstacle == null ? tree : null;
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
    return complete(open.size(), begin(node, parent, false));
  }

  /** Leaves the objects in a node to {@link #complete}. The JIT compiler would spend seconds on a recursion. */
  private TreeNode begin(TreeNode node, @Nullable FieldPath parent, boolean hashed) {
    int first = ValueType.skipLeaves(node.values(), 0, 1);
    if (parent != null && open.size() == MAX_RECURSION) {
      FieldPath position = parent.fixed();
      deferred = deferred == null ? new ArrayDeque<>() : deferred;
      deferred.add(() -> convert(node, position));
      first = node.values().length;
    }
    if (hashed || first < node.values().length) {
      open.push(new OpenNode(node, new FieldPath(parent, node.shape()).at(first - 1), hashed));
    }
    return node;
  }

  /** Converts the open nodes beyond a depth, depth first, and returns {@code result}. */
  private TreeNode complete(int depth, TreeNode result) {
    while (open.size() > depth) {
      OpenNode top = open.element();
      @Nullable Object[] values = top.node().values();
      int at = ValueType.skipLeaves(values, top.path().index + 1, 1);
      if (at < values.length) {
        boolean namesKeys = top.node().kind() == NodeKind.MAP && !schema.isStored();
        int element = at - top.node().shape().fields().size();
        Object key = namesKeys && element % 2 == 1 ? values[at - 1] : null;
        values[at] = nodeOf(requireNonNull(values[at]), top.path().at(at, key));
      } else if (open.pop().hashed()) {
        graph().sortLater(top.node());
      }
    }
    return result;
  }

  private void convertDeferred() {
    while (deferred != null && !deferred.isEmpty()) {
      deferred.remove().run();
    }
  }

  public TreeNode node(Object object, FieldPath path) {
    TreeNode node = complete(open.size(), nodeOf(object, path));
    convertDeferred();
    return node;
  }

  private TreeNode nodeOf(Object object, FieldPath path) {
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
    Adapter adapter = serialization.writingAdapter(object.getClass());
    return adapter != null ? adapted(object, adapter, path) : unadapted(object, path);
  }

  private TreeNode adapted(Object object, Adapter adapter, FieldPath path) {
    if (!serialization.allows(adapter)) {
      throw serialization.notAllowed(adapter.type(), path.toString());
    } else if (Adapters.leastBytes(object) > serialization.maxBytes()) {
      throw new LimitExceededException();
    }
    TreeNode node = new TreeNode(adapter.shape(), new Object[count(1)]);
    try {
      node.values()[0] = serialization.formOf(adapter, object);
    } catch (RuntimeException | LinkageError | StackOverflowError failed) {
      throw EvolutionLog.LOG.adapterFailed(
          object.getClass().getTypeName(), path.toString(), failed, failed);
    }
    return begin(adapter.identity().test(object) ? graph().add(object, node) : node, path, false);
  }

  private TreeNode unadapted(Object object, FieldPath path) {
    return switch (schema.model(object.getClass()).shape().kind()) {
      case OBJECT -> fields(object, allowed(object.getClass(), path), path);
      // A call serializes primitives, which avoids boxing; no release converts its values.
      case LIST ->
        schema.isStored() || object instanceof Object[]
            ? array(object, allowed(object.getClass(), path), path)
            : serialized(object, path);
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
      return begin(node, path, false);
    }
    if (object instanceof Set && !(object instanceof SortedSet)) {
      graph().view(object, path);
    }
    synchronized (object) { // the lock of a synchronized view
      return convert(graph().add(object, node), path);
    }
  }

  private ClassModel allowed(Class<?> type, FieldPath path) {
    if (!serialization.allowsWriting(type)) {
      throw serialization.notAllowed(type, path.toString());
    }
    return schema.model(type);
  }

  private TreeNode fields(Object object, ClassModel model, FieldPath path) {
    @Nullable Object[] values = new Object[count(model.fields().size())];
    for (int at = 0; at < values.length; at++) {
      values[at] = model.get(at, object);
    }
    check.object(model, values, path);
    return begin(graph().add(object, new TreeNode(model.shape(), values)), path, false);
  }

  private TreeNode array(Object array, ClassModel model, FieldPath path) {
    Object[] values = new Object[count(Array.getLength(array))];
    Arrays.setAll(values, at -> Array.get(array, at));
    return begin(graph().add(array, new TreeNode(model.shape(), values)), path, false);
  }

  private TreeNode container(Object container, ContainerType type, FieldPath path) {
    var _ = count(ContainerType.size(container));
    List<@Nullable Object> values = ContainerType.elements(container);
    check.keys(container, values);
    if (!type.shape().fields().isEmpty()) {
      values.add(0, ContainerType.parameter(container));
    }
    if (values.size() == 1
        && type.shape().indexOf(ContainerType.ENUM_TYPE) == 0) { // no constant leads to this check
      serialization
          .load(String.valueOf(values.get(0)))
          .ifPresent(constants -> allowed(constants, path));
    }
    if (LiveViews.mayBeView(container)) {
      graph().view(container, path);
    }
    TreeNode node = new TreeNode(type.shape(), values.toArray());
    if (values.isEmpty() && type.freeze() != null) {
      return node; // unrelated fields share the JDK's empty constants
    }
    return begin(graph().add(container, node), path, type.hashed());
  }

  private TreeNode serialized(Object object, FieldPath path) {
    Object copy = serialization.copyOfView(object);
    if (copy != null) {
      graph().view(object, path);
      graph().copy(copy);
      return graph().add(object, complete(open.size(), nodeOf(copy, path)));
    }
    byte[] bytes = serialization.encode(
        object, path.toString(), inner -> graph().serialized(inner, object, path));
    var _ = count(bytes.length);
    Shape shape = schema.model(object.getClass()).serializedShape();
    return graph().add(object, new TreeNode(shape, frame(bytes), 0));
  }

  private int count(int values) {
    size += values;
    if (size > serialization.maxBytes()) {
      throw new LimitExceededException();
    }
    return values;
  }
}
