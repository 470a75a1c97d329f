package io.supervised.engine.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.stub.MethodCode;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.TreeNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Java-serialized values of a tree for a {@link TreeBinder}. Java serialization converts nothing and fills in zeros, so this
 * class refuses a value that this release would misread.
 */
final class FrameBinder {

  /** The fields in the frames so far that this release lacks. */
  final List<String> dropped = new ArrayList<>();

  private final BeanSchema schema;
  private final StateSerialization serialization;
  private final boolean edited;
  private final Map<TreeNode, @Nullable Object[]> frames = new HashMap<>();

  private record Typed(Object value, DeclaredType type) {}

  /** With {@code edited}, an operator or a migration has taken responsibility for the differences. */
  FrameBinder(BeanSchema schema, StateSerialization serialization, boolean edited) {
    this.schema = schema;
    this.serialization = serialization;
    this.edited = edited;
  }

  @Nullable
  Object value(TreeNode node, DeclaredType type, FieldPath path) {
    int droppedBefore = dropped.size();
    Object value = node.source() != null
        ? node.source()
        : frames
            .computeIfAbsent((TreeNode) node.values()[0], frame -> decode(frame, path))[
            (Integer) requireNonNull(node.values()[1])];
    if (value instanceof StateSerialization.MissingClass absent) {
      throw MismatchException.at(
          path,
          "a serialized " + absent.name() + ", which is missing or not allowed",
          type.toString());
    } else if (value != null && schema.isStored()) {
      checkTypeArguments(new Typed(value, type), path);
    } else if (value != null && dropped.size() > droppedBefore) {
      serialization.codec().carried().rememberLoss(value, node);
    }
    return value;
  }

  /** A shared frame holds a whole state, whose classes do not expect Java serialization to leave a new field at zero. */
  private @Nullable Object[] decode(TreeNode frame, FieldPath path) {
    List<StateSerialization.FieldChange> changes = new ArrayList<>();
    @Nullable
    Object[] values =
        serialization.decode((byte[]) ValueType.read(frame), path.toString(), changes::add);
    for (StateSerialization.FieldChange change : changes) {
      if (change.removed()) {
        dropped.add(change.path());
      }
      if (schema.isStored()
          && !edited
          && (change.ownForm()
              ? isRenamed(change, changes)
              : change.removed() || (frame.isShared() && !change.type().isRecord()))) {
        throw new MismatchException("'" + path + "' is stored with Java serialization, which would "
            + (change.removed() ? "drop the value of " : "not initialize the new field ")
            + change.path()
            + (change.removed()
                ? ". If the field was removed on purpose, add @Removed to its class"
                : ""));
      }
    }
    return values;
  }

  /** Whether a class with its own serial form has replaced a field, and does not read the stored fields to convert them. */
  private static boolean isRenamed(
      StateSerialization.FieldChange change, List<StateSerialization.FieldChange> all) {
    return change.removed()
        && all.stream().anyMatch(other -> other.type() == change.type() && !other.removed())
        && MethodCode.of(change.type(), "readObject(Ljava/io/ObjectInputStream;)V").stream()
            .flatMap(code -> code.instructions().stream())
            .noneMatch(step -> MethodCode.invoked(step).contains("GetField"));
  }

  /** Otherwise a {@code Map<Long, ?>} could have {@code Integer} keys, which no lookup finds. */
  @SuppressWarnings("ReferenceEquality")
  private void checkTypeArguments(Typed root, FieldPath path) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Typed> pending = new ArrayDeque<>(List.of(root));
    for (Typed next = pending.poll(); next != null; next = pending.poll()) {
      Object value = next.value();
      DeclaredType type = next.type();
      if (!type.boxed().isInstance(value)) {
        if (value != root.value()) { // the binder converts or refuses that one
          throw MismatchException.at(
              path,
              "a serialized value with a " + value.getClass().getName() + " in it",
              type.toString());
        }
      } else if (!ValueType.isLeaf(value) && seen.add(value)) {
        forEachPart(value, type, (part, partType) -> {
          if (part != null) {
            pending.add(new Typed(part, partType));
          }
        });
      }
    }
  }

  private void forEachPart(
      Object value, DeclaredType type, BiConsumer<@Nullable Object, DeclaredType> action) {
    if (value instanceof Map<?, ?> map) {
      DeclaredType generic = type.asSupertype(Map.class);
      map.forEach((key, each) -> {
        action.accept(key, generic.argument(0));
        action.accept(each, generic.argument(1));
      });
    } else if (value instanceof Collection<?> collection) {
      DeclaredType element = type.asSupertype(Iterable.class).argument(0);
      collection.forEach(each -> action.accept(each, element));
    } else if (value instanceof Object[] array) {
      Arrays.stream(array)
          .forEach(each ->
              action.accept(each, type.raw().isArray() ? type.argument(0) : DeclaredType.ANY));
    } else if (value instanceof Optional<?> optional) {
      action.accept(optional.orElse(null), type.argument(0));
    } else if (!(value instanceof Enum)
        && serialization.references().of(value) == null
        && schema.model(value.getClass()).shape().kind() == NodeKind.OBJECT) {
      ClassModel model = schema.model(value.getClass());
      DeclaredType actual = type.asSubtype(model.type());
      for (int at = 0; at < model.fields().size(); at++) {
        action.accept(model.get(at, value), actual.typeOf(model.fields().get(at)));
      }
    }
  }
}
