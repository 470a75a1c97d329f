package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.engine.codec.tree.AdaptedShapes;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.TreeNode;
import java.lang.reflect.Field;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Finds a stored value that has lost its field, while a new field that could hold it begins without a value. That is what a rename
 * without {@code @FormerNames} leaves. One instance checks one tree.
 */
final class RenameCheck {

  /** A stored field that this release lacks, and that neither it nor the writer knows as removed. */
  record Lost(
      String name, String path, String owner, @Nullable Object value) {}

  /** A field of this release without a stored value. */
  record Added(String name, String path, DeclaredType type) {}

  /** A rename may also change a type within its family. */
  private enum Family {
    NUMBER,
    FLAG,
    TIME,
    TEXT,
    CONTAINER,
    OBJECT
  }

  private final ClassResolver classes;
  private final Map<String, Lost> lostByName = new HashMap<>();
  private final Map<String, Added> addedByName = new HashMap<>();
  private final Map<String, String> findings = new LinkedHashMap<>();

  RenameCheck(ClassResolver classes) {
    this.classes = classes;
  }

  /** Takes the differences of one object. */
  void compare(List<Lost> lost, List<Added> added) {
    for (Lost old : lost) {
      lostByName.putIfAbsent(old.name(), old);
      if (!findings.containsKey(old.name())) {
        added.stream()
            .filter(field -> mayTake(field.type(), old))
            .findFirst()
            .ifPresent(field -> findings.put(old.name(), describe(old, field)));
      }
    }
    added.forEach(field -> addedByName.putIfAbsent(field.name(), field));
  }

  /** One finding for each field, with its remedy. A field may also have moved to another object under its name. */
  Optional<String> finding() {
    return findings.values().stream()
        .reduce((first, next) -> first + ". Also, " + next)
        .or(() -> addedByName.values().stream()
            .flatMap(field -> Optional.ofNullable(lostByName.get(field.name()))
                .filter(old -> fits(old.value(), field.type()))
                .map(old -> describe(old, field))
                .stream())
            .findFirst());
  }

  private static String describe(Lost old, Added field) {
    return EvolutionLog.LOG.renamedField(old.path(), field.path(), old.name(), old.owner());
  }

  /** The value may also have become the element of a collection, or a part of a new object. */
  private boolean mayTake(DeclaredType type, Lost old) {
    if (fits(old.value(), type)) {
      return true;
    } else if (familyOf(type.boxed()) == Family.CONTAINER) {
      return !type.arguments().isEmpty() && fits(old.value(), type.arguments().getLast());
    } else if (familyOf(type.boxed()) != Family.OBJECT || JdkTypes.isJdkClass(type.raw())) {
      return false;
    }
    List<Field> parts = ClassLayout.storedFields(type.raw());
    return parts.stream()
        .filter(part -> parts.size() == 1 || part.getName().equals(old.name()))
        .anyMatch(part -> fits(old.value(), type.typeOf(part)));
  }

  private boolean fits(@Nullable Object stored, DeclaredType type) {
    WrapperType wrapper = WrapperType.forClass(type.raw());
    Class<?> raw = type.boxed();
    if (wrapper != null) {
      return fits(stored, wrapper.content(type));
    } else if (stored == null) {
      return !type.raw().isPrimitive();
    } else if (raw == Object.class) {
      return true;
    }
    if (!(stored instanceof TreeNode node)) {
      return raw.isInstance(stored) || familyOf(stored.getClass()) == familyOf(raw);
    }
    return switch (node.kind()) {
      case VALUE -> fits(ValueType.read(node), type);
      case LIST, MAP -> familyOf(raw) == Family.CONTAINER || isOpen(raw);
      case WRAPPER ->
        (AdaptedShapes.isAdapted(node) && familyOf(raw) == Family.OBJECT)
            || fits(node.values()[0], type);
      case SERIALIZED -> !type.raw().isPrimitive() && raw != String.class;
      case OBJECT, ENUM ->
        (node.kind() == NodeKind.ENUM && raw == String.class)
            || (node.type().equals(ObjectBinder.CHILD) && familyOf(raw) == Family.OBJECT)
            || classes.resolve(node.shape(), raw).isPresent();
    };
  }

  /** An interface such as {@code Serializable}. */
  private static boolean isOpen(Class<?> type) {
    return type.isAssignableFrom(ArrayList.class);
  }

  private static Family familyOf(Class<?> type) {
    if (Number.class.isAssignableFrom(type)) {
      return Family.NUMBER;
    } else if (type == Boolean.class || type == AtomicBoolean.class) {
      return Family.FLAG;
    } else if (TemporalAccessor.class.isAssignableFrom(type)
        || TemporalAmount.class.isAssignableFrom(type)
        || Date.class.isAssignableFrom(type)) {
      return Family.TIME;
    } else if (type.isArray() || ClassModel.isContainer(type)) {
      return Family.CONTAINER;
    }
    return type.isEnum() || ValueType.forClass(type) != null ? Family.TEXT : Family.OBJECT;
  }
}
