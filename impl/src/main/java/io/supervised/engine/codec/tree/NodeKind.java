package io.supervised.engine.codec.tree;

/** What the values of a {@link TreeNode} mean. */
public enum NodeKind {
  /** One value for each field. */
  OBJECT,
  /** No values; the only field of the shape names the constant. */
  ENUM,
  /** One leaf, which stands for a JDK value. */
  VALUE,
  /** One value for each field, such as a comparator, then the elements. */
  LIST,
  /** One value for each field, then keys and values in turn. */
  MAP,
  /** The content of an optional, the collection behind a view, or the form of an adapted value. */
  WRAPPER,
  /** A node with a frame of Java serialization, and the index of the value in that frame. */
  SERIALIZED
}
