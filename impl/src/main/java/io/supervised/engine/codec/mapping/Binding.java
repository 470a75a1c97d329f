package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.tree.TreeNode;
import org.jspecify.annotations.Nullable;

/**
 * An object that a {@link TreeBinder} has begun to create, and that waits for its values. The binder keeps these on a stack of its own,
 * because a graph can be deeper than the stack of a thread.
 */
abstract class Binding {

  final TreeNode node;
  final DeclaredType declared;

  /** The position of the object itself. */
  final FieldPath position;

  Binding(TreeNode node, DeclaredType declared, FieldPath position) {
    this.node = node;
    this.declared = declared;
    this.position = position;
  }

  /**
   * A value to bind.
   *
   * @param initial the collection that this release puts into the field of a new object, if the writer's differed
   */
  record Slot(
      @Nullable Object stored,
      DeclaredType type,
      FieldPath path,
      @Nullable Initial initial) {}

  /** The initial collection of a field in this release, and the description of that in the writer's release. */
  record Initial(Object collection, @Nullable String stored) {}

  /** The next value that the object needs; null if it has all. */
  abstract @Nullable Slot next();

  /** Receives the value for the last slot. */
  abstract void accept(@Nullable Object value) throws ReflectiveOperationException;

  abstract @Nullable Object finish() throws ReflectiveOperationException;
}
