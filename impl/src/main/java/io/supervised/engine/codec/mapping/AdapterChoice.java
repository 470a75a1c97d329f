package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.adapter.Adapter;
import io.supervised.engine.codec.tree.AdaptedShapes;
import io.supervised.engine.codec.tree.TreeNode;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/** Decides which adapter of this release reads a stored value, also after a field has changed between an adapted class and its form. */
record AdapterChoice(StateSerialization serialization) {

  /**
   * The adapter for a value that was not written through one, if the declared type has an adapter and the value must be its form. It is
   * not if an earlier release has stored the object itself.
   */
  @Nullable
  Adapter forPlain(Object stored, Class<?> declared) {
    Adapter adapter = declared == Object.class || declared.isPrimitive()
        ? null
        : serialization.adapters().of(declared);
    if (adapter == null || !(stored instanceof TreeNode node)) {
      return adapter;
    }
    boolean itself = switch (node.kind()) {
      case OBJECT, ENUM, SERIALIZED ->
        node.type().equals(TreeBinder.CHILD) || fits(node.type(), declared);
      case WRAPPER -> AdaptedShapes.isAdapted(node);
      case VALUE, LIST, MAP -> false;
    };
    return itself ? null : adapter;
  }

  /** The adapter for the wrapper of an adapted value; null if the field now has the type of the form. */
  @Nullable
  Adapter forWrapper(TreeNode node, DeclaredType type, FieldPath path) {
    Class<?> declared = type.raw();
    Adapter written = serialization.adapters().named(node.type());
    if (written != null && mayBeBoth(declared, written.type())) {
      return written;
    }
    Adapter own = serialization.adapters().of(declared);
    String className = AdaptedShapes.className(node.type());
    if (own == null
        && written == null
        && isGeneral(declared)
        && (!ClassModel.isContainer(declared) || fits(className, declared))) {
      throw MismatchException.at(
          path, "holds " + className + ", for which this release has no ValueAdapter");
    }
    return own;
  }

  private static boolean mayBeBoth(Class<?> declared, Class<?> adapted) {
    return declared.isAssignableFrom(adapted)
        || adapted.isAssignableFrom(declared)
        || (isGeneral(adapted)
            && (declared.isInterface() || (adapted.isInterface() && isGeneral(declared))));
  }

  /** Whether a type does not say which class its values have. */
  private static boolean isGeneral(Class<?> type) {
    return type == Object.class
        || (Modifier.isAbstract(type.getModifiers()) && !type.isPrimitive() && !type.isArray());
  }

  private boolean fits(String className, Class<?> declared) {
    return serialization.load(className).filter(declared::isAssignableFrom).isPresent();
  }
}
