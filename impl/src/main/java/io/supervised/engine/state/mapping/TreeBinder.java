package io.supervised.engine.state.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.References;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.state.tree.Name;
import io.supervised.engine.state.tree.NodeKind;
import io.supervised.engine.state.tree.Shape;
import io.supervised.engine.state.tree.TreeNode;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the objects of this release from one tree, guided by the declared types. It links each node to its object and marks unknown
 * fields, so that they can be carried along. Throws {@link MismatchException} for whatever does not fit.
 */
public final class TreeBinder {
  private static final String CHILD = References.Reference.class.getName();

  private final BeanSchema schema;
  private final StateSerialization serialization;
  private final boolean edited;
  private final ContainerBinder containers;
  private final Map<Slot, Plan> plans = new HashMap<>();
  private final Map<TreeNode, @Nullable Object> shared = new HashMap<>();
  private final Map<TreeNode, @Nullable Object[]> frames = new HashMap<>();
  private final Map<String, String> unknown = new TreeMap<>();
  private final Map<String, String> missing = new TreeMap<>();

  private record Slot(Shape stored, DeclaredType declared) {}

  private record Plan(ClassModel model, FieldMatch match, List<DeclaredType> types) {}

  /** With {@code edited}, the tree comes from JSON or a migration: text may stand for any value, and a map for an object. */
  public TreeBinder(BeanSchema schema, StateSerialization serialization, boolean edited) {
    this.schema = schema;
    this.serialization = serialization;
    this.edited = edited;
    this.containers = new ContainerBinder(this, serialization);
  }

  /** Returns the values of those fields of {@code local} that the tree has, by index. */
  public Map<Integer, @Nullable Object> bind(TreeNode root, Shape local, List<DeclaredType> types) {
    Map<Integer, @Nullable Object> values = new TreeMap<>();
    bindFields(root, new FieldMatch(root.shape(), local), types, null, values::put);
    containers.finish();
    return values;
  }

  /** For the name of each stored field that this release lacks, the first path at which it occurs. */
  public Map<String, String> unknownFields() {
    return unknown;
  }

  /** The same for the fields of this release that have no stored value. */
  public Map<String, String> missingFields() {
    return missing;
  }

  private void bindFields(
      TreeNode node,
      FieldMatch match,
      List<DeclaredType> types,
      @Nullable FieldPath parent,
      BiConsumer<Integer, @Nullable Object> setter) {
    FieldPath path = new FieldPath(parent, node.shape());
    // Simple values first: in a cycle, a nested set may need them for the hash code of this object.
    for (boolean simple : new boolean[] {true, false}) {
      for (int at = 0; at < node.values().length; at++) {
        Object stored = node.values()[at];
        int target = match.target(at);
        FieldPath field = path.at(at);
        if (target < 0) {
          unknown.computeIfAbsent(
              node.shape().fields().get(at).current(), name -> field.toString());
        } else if (simple
            == (!(stored instanceof TreeNode child) || child.kind() == NodeKind.VALUE)) {
          setter.accept(target, value(stored, types.get(target), field));
        }
      }
    }
    match
        .missing()
        .forEach(field ->
            missing.computeIfAbsent(field, name -> parent == null ? name : parent + "." + name));
    match.normalize(node);
  }

  @Nullable
  Object value(@Nullable Object stored, DeclaredType type, FieldPath path) {
    try {
      WrapperType wrapper = WrapperType.forClass(type.raw());
      if (wrapper != null
          && (stored != null || edited)
          && !(stored instanceof TreeNode node
              && (node.kind() == NodeKind.WRAPPER || node.kind() == NodeKind.SERIALIZED))) {
        return wrapper.around(value(stored, wrapper.content(type), path));
      }
      Object value =
          stored instanceof TreeNode node ? once(node, type, path) : leaf(stored, type, path);
      if (value == null ? type.raw().isPrimitive() : !type.boxed().isInstance(value)) {
        throw mismatch(stored, type, path);
      }
      return value;
    } catch (MismatchException explained) {
      throw explained;
    } catch (ReflectiveOperationException | RuntimeException | LinkageError failed) {
      Throwable cause =
          failed instanceof InvocationTargetException thrown ? thrown.getTargetException() : failed;
      throw MismatchException.at(
              path,
              describe(stored),
              type + ", whose creation threw " + cause.getClass().getName())
          .after(cause);
    }
  }

  private @Nullable Object leaf(@Nullable Object value, DeclaredType type, FieldPath path) {
    if (edited && type.raw() == String.class && JsonWriter.scalar(value) instanceof String text) {
      return text;
    }
    if (edited && value instanceof String name && type.raw().isEnum()) {
      return constant(
          new TreeNode(Shape.of(NodeKind.ENUM, type.raw().getName(), name)), type, path);
    }
    Object converted = value == null ? null : Conversions.convert(value, type.boxed(), edited);
    return converted == null ? value : converted;
  }

  private @Nullable Object once(TreeNode node, DeclaredType type, FieldPath path)
      throws ReflectiveOperationException {
    if (node.isShared()) {
      if (shared.containsKey(node)) {
        containers.expectCycles();
        return Optional.ofNullable(shared.get(node))
            .orElseThrow(() -> MismatchException.at(path, "a cycle", "the immutable " + type));
      }
      shared.put(node, null);
    }
    Object object = switch (node.kind()) {
      case OBJECT -> node.type().equals(CHILD) ? child(node, type, path) : object(node, type, path);
      case ENUM -> constant(node, type, path);
      case VALUE -> leaf(ValueType.read(node), type, path);
      case LIST -> containers.bind(node, type, path);
      case MAP ->
        edited && !StateSerialization.isJdk(type.raw())
            ? object(asObject(node), type, path)
            : containers.bind(node, type, path);
      case WRAPPER -> wrapped(node, type, path);
      case SERIALIZED -> leaf(deserialize(node, type, path), type, path);
    };
    created(node, object);
    return object;
  }

  /** Makes an object available to the cycles in its content. */
  void created(TreeNode node, @Nullable Object object) {
    node.source(object);
    if (node.isShared()) {
      shared.put(node, object);
    }
  }

  private static TreeNode asObject(TreeNode map) {
    List<@Nullable Object> entries = map.elements();
    String[] names = IntStream.range(0, entries.size() / 2)
        .mapToObj(at -> (String) entries.get(2 * at))
        .toArray(String[]::new);
    map.set(
        Shape.of(NodeKind.OBJECT, "object", names),
        IntStream.range(0, names.length).mapToObj(at -> entries.get(2 * at + 1)).toArray(),
        0);
    return map;
  }

  private Plan plan(TreeNode node, DeclaredType type, FieldPath path) {
    return plans.computeIfAbsent(new Slot(node.shape(), type), slot -> {
      ClassModel model = node.type().equals(CHILD)
          ? schema.model(References.Reference.class)
          : new ClassResolver(schema, serialization)
              .resolve(node.shape(), type.raw())
              .orElseThrow(() -> MismatchException.at(
                  path, describe(node), type + " and has no allowed class that matches"));
      DeclaredType actual = type.asSubtype(model.type());
      return new Plan(
          model,
          new FieldMatch(node.shape(), model.shape()),
          model.fields().stream().map(actual::typeOf).toList());
    });
  }

  private Object object(TreeNode node, DeclaredType type, FieldPath path)
      throws ReflectiveOperationException {
    Plan plan = plan(node, type, path);
    if (plan.model().type().isRecord()) {
      Map<Integer, @Nullable Object> components = new HashMap<>();
      bindFields(node, plan.match(), plan.types(), path, components::put);
      return plan.model().construct(components);
    }
    Object object = plan.model().allocate(!plan.match().missing().isEmpty());
    created(node, object);
    bindFields(node, plan.match(), plan.types(), path, (field, value) -> {
      try {
        plan.model().fields().get(field).set(object, value);
      } catch (IllegalAccessException impossible) {
        throw new IllegalStateException(impossible);
      }
    });
    return object;
  }

  private Object child(TreeNode node, DeclaredType type, FieldPath path)
      throws ReflectiveOperationException {
    References.Reference stored = (References.Reference) object(node, DeclaredType.ANY, path);
    DeclaredType renamed = stored.proxy() ? type : type.argument(0);
    return Stream.of(
            stored,
            new References.Reference(
                stored.child(), renamed.raw().getName(), stored.proxy(), stored.within()))
        .flatMap(reference -> Stream.ofNullable(serialization.references().resolve(reference)))
        .findFirst()
        .orElseThrow(
            () -> MismatchException.at(path, "a reference to a " + stored.type(), type.toString()));
  }

  private Object constant(TreeNode node, DeclaredType type, FieldPath path) {
    Name stored = node.shape().fields().get(0);
    if (edited && type.raw() == String.class) {
      return stored.current();
    }
    ClassModel model = plan(node, type, path).model();
    Set<Map.Entry<Object, Shape>> constants = model.constants().entrySet();
    Map.Entry<Object, Shape> found = constants.stream()
        .filter(each -> each.getValue().indexOf(stored.current()) == 0)
        .findFirst()
        .or(() -> constants.stream()
            .filter(each -> each.getValue().fields().get(0).matches(stored))
            .findFirst())
        .orElseThrow(() -> MismatchException.at(
            path, describe(node), "a constant of " + model.type().getName()));
    node.set(found.getValue(), node.values(), 0);
    return found.getKey();
  }

  private @Nullable Object wrapped(TreeNode node, DeclaredType type, FieldPath path) {
    WrapperType stored = WrapperType.named(node.type());
    WrapperType wrapper =
        type.raw().isAssignableFrom(stored.type()) ? stored : WrapperType.forClass(type.raw());
    return wrapper == null
        ? value(node.values()[0], type, path)
        : wrapper.around(value(node.values()[0], wrapper.content(type), path));
  }

  @Nullable
  Object deserialize(TreeNode node, DeclaredType type, FieldPath path) {
    if (node.source() != null) {
      return node.source();
    }
    Object value = frames
        .computeIfAbsent(
            (TreeNode) node.values()[0],
            frame -> serialization.decode((byte[]) ValueType.read(frame), path.toString()))[
        (Integer) requireNonNull(node.values()[1])];
    if (value instanceof StateSerialization.MissingClass absent) {
      throw MismatchException.at(
          path,
          "a serialized " + absent.name() + ", which is missing or not allowed",
          type.toString());
    }
    return value;
  }

  static MismatchException mismatch(@Nullable Object stored, DeclaredType type, FieldPath path) {
    return MismatchException.at(path, describe(stored), Conversions.withForm(type));
  }

  private static String describe(@Nullable Object stored) {
    if (stored instanceof TreeNode node) {
      return node.kind() == NodeKind.ENUM
          ? node.type() + "." + node.shape().fields().get(0).current()
          : node.type();
    }
    return stored == null
        ? "null"
        : MethodType.methodType(stored.getClass()).unwrap().returnType().getTypeName();
  }
}
