package io.supervised.engine.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.SerializationException;
import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.RecordCheck;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.tree.AdaptedShapes;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.StateDocument;
import io.supervised.engine.codec.tree.TreeNode;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that a tree can be read again. It checks what it can while the tree is built, and otherwise reads a copy of the whole tree.
 * No constructor ever receives a mutable object of the application. Used for one tree.
 */
final class RestoreCheck {

  /** A value that is nested more deeply counts as mutable. */
  private static final int MAX_DEPTH = 8;

  private final BeanSchema schema;
  private final StateSerialization serialization;
  private boolean doubtful;

  RestoreCheck(BeanSchema schema, StateSerialization serialization) {
    this.schema = schema;
    this.serialization = serialization;
  }

  /** Checks the constructor that will create an object with these field values. */
  void object(ClassModel model, @Nullable Object[] values, FieldPath path) {
    RecordCheck check = model.neededCheck();
    if (check == null) {
      doubtful |= model.failsToAllocate();
      return;
    }
    @Nullable Object[] components = values.clone();
    for (int at = 0; at < values.length && !doubtful; at++) {
      if (!isImmutable(values[at], MAX_DEPTH)) {
        components[at] = copy(requireNonNull(values[at]));
        doubtful = components[at] == null;
      }
    }
    if (!doubtful && !check.restores(components)) {
      throw EvolutionLog.LOG.alteringConstructor(model.type().getName(), path.toString());
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean isImmutable(@Nullable Object value, int depth) {
    if (value == null || ValueType.isImmutable(value)) {
      return true;
    } else if (depth == 0 || serialization.codec().adapts(value.getClass())) {
      return false;
    } else if (value instanceof Optional<?> optional) {
      return isImmutable(optional.orElse(null), depth - 1);
    } else if (value instanceof Record) {
      ClassModel model = schema.model(value.getClass());
      return model.shape().kind() == NodeKind.OBJECT
          && IntStream.range(0, model.fields().size())
              .allMatch(at -> isImmutable(model.get(at, value), depth - 1));
    }
    ContainerType type = ContainerType.of(value);
    if (type == null) {
      return serialization.references().of(value) != null
          && serialization.references().stubFor(value) == value;
    }
    return type.isImmutable() && areImmutable(ContainerType.elements(value), depth - 1);
  }

  private boolean areImmutable(List<@Nullable Object> values, int depth) {
    return values.stream().allMatch(each -> isImmutable(each, depth));
  }

  /** A copy of bytes, or of a simple collection with immutable content; null for any other value. */
  private @Nullable Object copy(Object value) {
    if (value instanceof byte[] bytes) {
      return bytes.clone();
    }
    ContainerType type = ContainerType.of(value);
    if (type == null || type.freeze() != null || !type.shape().fields().isEmpty()) {
      return null;
    }
    List<@Nullable Object> elements = ContainerType.elements(value);
    Object copy = type.empty(null);
    return areImmutable(elements, MAX_DEPTH) && ContainerType.fill(copy, elements) ? copy : null;
  }

  /** Checks that the keys of a set or map are still distinct, although the application may have changed them since it added them. */
  void keys(Object container, List<@Nullable Object> elements) {
    if (doubtful || !(container instanceof Set || container instanceof Map) || !schema.isStored()) {
      return;
    }
    int width = container instanceof Map ? 2 : 1;
    boolean changeable = false;
    Class<?> previous = String.class;
    for (int at = 0; at < elements.size(); at += width) {
      Object key = elements.get(at);
      if (key != null && key.getClass() != previous && !ValueType.isImmutable(key)) {
        ClassModel model =
            serialization.allows(key.getClass()) && !serialization.codec().adapts(key.getClass())
                ? schema.model(key.getClass())
                : null;
        changeable |= model == null || !model.isUnchangeable();
        doubtful |= model != null && model.hasTransientFields(); // which the hash code may use
      }
      previous = key == null ? previous : key.getClass();
    }
    try {
      doubtful = doubtful || (changeable && !areDistinct(container, elements, width));
    } catch (RuntimeException | StackOverflowError explainedByTheTrial) {
      doubtful = true;
    }
  }

  @SuppressWarnings("unchecked") // the container has compared these keys
  private static boolean areDistinct(Object container, List<@Nullable Object> elements, int width) {
    Set<@Nullable Object> distinct =
        container instanceof SortedSet || container instanceof SortedMap
            ? new TreeSet<>((Comparator<@Nullable Object>) ContainerType.parameter(container))
            : new HashSet<>(2 * elements.size() / width);
    for (int at = 0; at < elements.size(); at += width) {
      if (!distinct.add(elements.get(at))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Reads a copy of the complete tree if anything is in doubt. That includes an immutable set or an adapted value in a cycle, which is
   * created from elements that may be incomplete.
   *
   * @return why only Java serialization may be able to restore the tree; null if the tree is readable
   * @throws SerializationException if Java serialization would not help
   */
  @Nullable
  String finish(TreeNode tree, @Nullable Cycles cycles) {
    if (cycles == null && !doubtful) {
      return null;
    }
    Set<TreeNode> inCycles =
        cycles == null || !schema.isStored() ? Set.of() : cycles.leadingToCycle();
    boolean adapted = inCycles.stream().anyMatch(AdaptedShapes::isAdapted);
    boolean hashed =
        inCycles.stream().map(TreeNode::source).anyMatch(ContainerBinder::isHashedOnce);
    if (!doubtful && !adapted && !hashed) {
      return null;
    }
    try {
      TreeNode copy = StateDocument.read(new StateDocument(tree, Map.of()).write(Integer.MAX_VALUE))
          .root();
      TreeBinder.withOwnPlans(schema, serialization).bindAsWritten(copy);
      return null;
    } catch (IOException | RuntimeException | StackOverflowError unrestorable) {
      if (hashed && !adapted && unrestorable instanceof MismatchException) {
        return String.valueOf(unrestorable.getMessage());
      }
      throw refusal(tree, unrestorable);
    }
  }

  private SerializationException refusal(TreeNode tree, Throwable failure) {
    String known = failure instanceof MismatchException mismatch ? mismatch.path() : null;
    String path = known == null ? tree.shape().fields().get(0).current() : known;
    Throwable cause = failure.getSuppressed().length == 0 ? failure : failure.getSuppressed()[0];
    String reason = failure instanceof MismatchException
        ? String.valueOf(failure.getMessage())
        : failure.getClass().getName();
    return cause instanceof RecordCheck.ChangedComponentException changed
        ? EvolutionLog.LOG.alteringConstructor(changed.type().getName(), path)
        : EvolutionLog.LOG.notRestorable("unknown", path, reason, cause);
  }
}
