package io.supervised.engine.codec.tree;

import org.jspecify.annotations.Nullable;

/** The shapes of the wrappers that hold the form of an adapted value. Their names are part of the stored format. */
public final class AdaptedShapes {
  private static final String APPLICATION = "adapted:";
  private static final String BUILT_IN = "builtin:";

  private AdaptedShapes() {}

  public static Shape ofApplication(String className) {
    return Shape.of(NodeKind.WRAPPER, APPLICATION + className);
  }

  /** Differs from the application's shape, because an adapter that the application adds later has another form. */
  public static Shape builtIn(String className) {
    return Shape.of(NodeKind.WRAPPER, BUILT_IN + className);
  }

  public static boolean isName(String type) {
    return type.startsWith(APPLICATION) || type.startsWith(BUILT_IN);
  }

  public static boolean isAdapted(@Nullable Object value) {
    return value instanceof TreeNode node && node.kind() == NodeKind.WRAPPER && isName(node.type());
  }

  /** The adapted class in the name of such a shape. */
  public static String className(String type) {
    return type.substring(type.indexOf(':') + 1);
  }
}
