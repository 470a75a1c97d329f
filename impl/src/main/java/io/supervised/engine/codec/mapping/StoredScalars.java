package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.TreeNode;
import org.jspecify.annotations.Nullable;

/** Reads single JDK values without a schema, with the conversions that a restore applies. */
public final class StoredScalars {
  private StoredScalars() {}

  /** Converts a leaf, a node of a JDK value or an object; null if it does not fit. */
  public static @Nullable Object read(Object stored, Class<?> type) {
    return Conversions.convert(
        stored instanceof TreeNode node && node.kind() == NodeKind.VALUE
            ? ValueType.read(node)
            : stored,
        type,
        false);
  }

  /** Converts the text of a value; null if it does not fit. */
  public static @Nullable Object parse(String text, Class<?> type) {
    return Conversions.convert(text, type, true);
  }
}
