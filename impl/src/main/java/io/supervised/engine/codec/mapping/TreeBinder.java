package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.RecordCheck;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.mapping.Binding.Slot;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.engine.codec.tree.CarriedFields;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.TreeNode;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the objects of this release from one tree, guided by the declared types. It links each node to its object and marks unknown
 * fields, so that they can be carried along. Throws {@link MismatchException} for whatever does not fit.
 *
 * <p>This class walks the tree and converts its leaves. It leaves each kind of node to an {@link ObjectBinder}, {@link ContainerBinder},
 * {@link WrapperBinder} or {@link FrameBinder}.
 */
public final class TreeBinder {

  private final boolean edited;
  private final ContainerBinder containers;
  private final ObjectBinder objects;
  private final Map<TreeNode, @Nullable Object> shared = new HashMap<>();
  private final CarriedFields carried;
  private final FrameBinder frames;
  private final WrapperBinder wrappers;
  private @Nullable Cycles cycles;
  private @Nullable Map<List<Object>, Object> equalValues;

  /** With {@code edited}, the tree comes from JSON or a migration: text may stand for any value, and a map for an object. */
  public TreeBinder(BeanSchema schema, StateSerialization serialization, boolean edited) {
    this(schema, serialization, edited, new HashMap<>());
  }

  /** A binder of unedited trees that reuses the plans of the schema, which suits only the allow-list of the schema's node. */
  public static TreeBinder withOwnPlans(BeanSchema schema, StateSerialization serialization) {
    return new TreeBinder(schema, serialization, false, schema.ownPlans());
  }

  /** With plans that several binders of one schema and allow-list share. */
  TreeBinder(
      BeanSchema schema,
      StateSerialization serialization,
      boolean edited,
      Map<ObjectBinder.PlanKey, ObjectBinder.Plan> plans) {
    this.edited = edited;
    this.carried = serialization.codec().carried();
    this.objects = new ObjectBinder(this, schema, serialization, edited, plans);
    this.containers = new ContainerBinder(this, serialization);
    this.wrappers = new WrapperBinder(this, containers, serialization, edited);
    this.frames = new FrameBinder(schema, serialization, edited);
  }

  /** Makes equal strings and other immutable values one object, as they may have been before they were stored. */
  public void shareEqualValues() {
    equalValues = new HashMap<>();
  }

  /** Returns the values of those fields of {@code local} that the tree has, by index. */
  public Map<Integer, @Nullable Object> bind(TreeNode root, Shape local, List<DeclaredType> types) {
    return bind(root, local, types, field -> null);
  }

  /**
   * Binds the fields of an instance that has initial collections.
   *
   * @param initial the value of a field of the new instance, by index
   */
  public Map<Integer, @Nullable Object> bind(
      TreeNode root, Shape local, List<DeclaredType> types, IntFunction<@Nullable Object> initial) {
    cycles = new Cycles(root);
    Map<Integer, @Nullable Object> values = new TreeMap<>();
    complete(objects.beginRoot(root, local, types, initial, values));
    root.source(null);
    containers.finish();
    if (objects.hasUnknownValues) {
      carried.remember(root);
    }
    return values;
  }

  /** Returns the values of all fields of a root, with the classes that its writer used. */
  public Map<Integer, @Nullable Object> bindAsWritten(TreeNode root) {
    return bind(root, root.shape(), Collections.nCopies(root.values().length, DeclaredType.ANY));
  }

  /** For each stored class that was matched by its simple name or its fields alone, the class of this release. */
  public Map<String, String> guessedClasses() {
    return objects.guessed;
  }

  /** Whether the tree has values without a field, including those of fields that are declared as removed. */
  public boolean hasUnknownValues() {
    return objects.hasUnknownValues;
  }

  /** Whether the tree has both an unknown field and a new one, anywhere and of any types. */
  public boolean hasReplacedFields() {
    return !objects.unknown.isEmpty() && objects.hasAddedFields;
  }

  /** Throws a {@link MismatchException} if a value of the bound tree may belong to a field that begins without one. */
  public void refuseRenames() {
    Optional.ofNullable(objects.renames).flatMap(RenameCheck::finding).ifPresent(finding -> {
      throw new MismatchException(finding);
    });
  }

  /** For the name of each stored field that this release lacks and does not declare as removed, the first path at which it occurs. */
  public Map<String, String> unknownFields() {
    return objects.unknown;
  }

  /** The {@link #unknownFields}, and those inside Java-serialized values. */
  public List<String> droppedFields() {
    return objects.unknown.isEmpty() && frames.dropped.isEmpty()
        ? List.of()
        : Stream.concat(objects.unknown.values().stream(), frames.dropped.stream())
            .toList();
  }

  /** For the name of each field of this release that has no stored value, the first path at which it occurs. */
  public Map<String, String> missingFields() {
    return objects.missing;
  }

  /** Whether the value that is being bound is part of the form of an adapted value. */
  boolean isInsideForm() {
    return wrappers.isInsideForm();
  }

  boolean leadsToCycle(@Nullable Object stored) {
    return cycles != null && cycles.leadsToCycle(stored);
  }

  @Nullable
  Object value(@Nullable Object stored, DeclaredType type, FieldPath path) {
    Object value = begin(new Slot(stored, type, path, null));
    return value instanceof Binding binding ? complete(binding) : value;
  }

  /** Binds all that an object reaches, depth first. */
  private @Nullable Object complete(Binding first) {
    Deque<Binding> parents = new ArrayDeque<>();
    Binding current = first;
    try {
      while (true) {
        Slot slot = current.next();
        Object value = slot == null ? finish(current) : begin(slot);
        if (value instanceof Binding nested) {
          parents.push(current);
          current = nested;
          continue;
        } else if (slot == null) {
          if (parents.isEmpty()) {
            return value;
          }
          current = parents.pop();
        }
        current.accept(value);
      }
    } catch (ReflectiveOperationException | RuntimeException | LinkageError failed) {
      throw explain(failed, current.node, current.declared, current.position);
    }
  }

  /** Returns the value of a slot, or the {@link Binding} that will create it. */
  private @Nullable Object begin(Slot slot) {
    Object stored = slot.stored();
    DeclaredType type = slot.type();
    try {
      Binding wrapping = wrappers.around(slot);
      if (wrapping != null) {
        return wrapping;
      }
      Object value =
          stored instanceof TreeNode node ? once(node, slot) : leaf(stored, type, slot.path());
      return value instanceof Binding
          ? value
          : checked(canonical(value), stored, type, slot.path());
    } catch (ReflectiveOperationException | RuntimeException | LinkageError failed) {
      throw explain(failed, stored, type, slot.path());
    }
  }

  private @Nullable Object canonical(@Nullable Object value) {
    if (equalValues == null || value == null) {
      return value;
    }
    // By text, because equals ignores the case in a URI.
    return ValueType.isImmutable(value) && !(value instanceof Enum)
        ? equalValues.computeIfAbsent(List.of(value.getClass(), value.toString()), first -> value)
        : value;
  }

  private @Nullable Object finish(Binding binding) throws ReflectiveOperationException {
    Object value = binding.finish();
    created(binding.node, value);
    return checked(value, binding.node, binding.declared, binding.position);
  }

  private static @Nullable Object checked(
      @Nullable Object value, @Nullable Object stored, DeclaredType type, FieldPath path) {
    if (value == null ? type.raw().isPrimitive() : !type.boxed().isInstance(value)) {
      throw mismatch(stored, type, path);
    }
    return value;
  }

  private static MismatchException explain(
      Throwable failed, @Nullable Object stored, DeclaredType type, FieldPath path) {
    if (failed instanceof MismatchException explained) {
      return explained;
    } else if (failed instanceof RecordCheck.ChangedComponentException changed) {
      return MismatchException.at(
              path,
              "holds a record that would be restored with another value (" + changed.getMessage()
                  + ")")
          .after(changed);
    }
    Throwable cause =
        failed instanceof InvocationTargetException thrown ? thrown.getTargetException() : failed;
    return MismatchException.at(
            path,
            describe(stored),
            type + ", whose creation threw " + cause.getClass().getName())
        .after(cause);
  }

  private @Nullable Object leaf(@Nullable Object value, DeclaredType type, FieldPath path) {
    if (edited
        && type.raw() == String.class
        && StoredScalars.scalar(value) instanceof String text) {
      return text;
    }
    if (edited && value instanceof String name && type.raw().isEnum()) {
      return objects.constant(
          new TreeNode(Shape.of(NodeKind.ENUM, type.raw().getName(), name)), type, path);
    }
    Object converted = value == null ? null : Conversions.convert(value, type.boxed(), edited);
    return converted == null ? value : converted;
  }

  private @Nullable Object once(TreeNode node, Slot slot) throws ReflectiveOperationException {
    DeclaredType type = slot.type();
    FieldPath path = slot.path();
    if (node.isShared()) {
      if (shared.containsKey(node)) {
        return Optional.ofNullable(shared.get(node))
            .orElseThrow(() -> MismatchException.at(path, "a cycle", "the immutable " + type));
      }
      shared.put(node, null);
    }
    Object object = switch (node.kind()) {
      case OBJECT -> objects.begin(node, slot);
      case ENUM -> objects.constant(node, type, path);
      case VALUE -> leaf(ValueType.read(node), type, path);
      case LIST -> containers.begin(node, slot);
      case MAP ->
        edited && !JdkTypes.isJdkClass(type.raw()) && KotlinTypes.shape(node.type()) == null
            ? objects.begin(ObjectBinder.asObject(node), slot)
            : containers.begin(node, slot);
      case WRAPPER -> wrappers.begin(node, slot);
      case SERIALIZED -> leaf(deserialize(node, type, path), type, path);
    };
    if (!(object instanceof Binding)) {
      created(node, object);
    }
    return object;
  }

  /** Makes an object available to the cycles in its content. */
  void created(TreeNode node, @Nullable Object object) {
    node.source(object);
    if (node.isShared()) {
      shared.put(node, object);
    }
  }

  public @Nullable Object deserialize(TreeNode node, DeclaredType type, FieldPath path) {
    return frames.value(node, type, path);
  }

  static MismatchException mismatch(@Nullable Object stored, DeclaredType type, FieldPath path) {
    return MismatchException.at(path, describe(stored), ValueType.withForm(type));
  }

  static String describe(@Nullable Object stored) {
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
