package io.supervised.engine.codec.json;

import io.supervised.engine.codec.mapping.ContainerType;
import io.supervised.engine.codec.mapping.Conversions;
import io.supervised.engine.codec.mapping.DeclaredType;
import io.supervised.engine.codec.mapping.StoredScalars;
import io.supervised.engine.codec.mapping.ValueType;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.TreeNode;
import java.math.BigDecimal;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts leaves, JDK values and enum constants to JSON scalars that survive tools which read every number as a double, and back. */
final class JsonScalars {
  private static final double EXACT_INTEGERS = 0x1p53;
  private static final Map<String, Class<?>> LEAVES = Stream.<Class<?>>of(
          Boolean.class, Integer.class, Long.class, Float.class, Double.class)
      .collect(Collectors.toMap(Class::getSimpleName, type -> type));

  private JsonScalars() {}

  /** The text, number or boolean for a value of a tree; null if it has none. */
  static @Nullable Object json(@Nullable Object value) {
    Object scalar = StoredScalars.scalar(value);
    return scalar instanceof Number number
            && (number instanceof BigDecimal
                || Math.abs(number.doubleValue()) >= EXACT_INTEGERS
                || Double.compare(number.doubleValue(), -0.0) == 0)
        ? number.toString()
        : scalar;
  }

  static String className(Object value) {
    if (value instanceof TreeNode node) {
      return node.kind() == NodeKind.LIST ? ContainerType.name(node.shape()) : node.type();
    }
    return value.getClass().getSimpleName();
  }

  /** Whether the JSON scalar alone gives the same value. A float or character that is widened differs from its parsed text. */
  static boolean isEvident(Object value, DeclaredType declared) {
    String name = className(value);
    if (name.equals("Float") || name.equals("Character")) {
      return declared.boxed().getSimpleName().equals(name);
    }
    return name.equals("String")
        || value instanceof Integer
        || value instanceof Boolean
        || isDetermined(declared);
  }

  /** Whether the binder converts a JSON scalar to exactly this type. */
  static boolean isDetermined(DeclaredType type) {
    return type.raw().isEnum()
        || LEAVES.containsValue(type.boxed())
        || ValueType.forClass(type.boxed()) != null;
  }

  /** The value of a tree for a JSON scalar and the name of its class; null if they do not fit. */
  static @Nullable Object read(Object json, String className) {
    ValueType value = ValueType.named(className);
    Class<?> type = value == null ? LEAVES.get(className) : value.type();
    if (type != null) {
      Object converted = Conversions.convert(json, type, true);
      return converted == null ? null : read(converted);
    }
    return json instanceof String constant
            && !className.startsWith("[")
            && ContainerType.named(className) == null
        ? new TreeNode(Shape.of(NodeKind.ENUM, className, constant))
        : null;
  }

  /** The value of a tree for a scalar that keeps its class. */
  static Object read(Object scalar) {
    ValueType type = ValueType.isLeaf(scalar) ? null : ValueType.forClass(scalar.getClass());
    return type == null ? scalar : new TreeNode(type.shape(), type.toLeaf().apply(scalar));
  }
}
