package io.supervised.engine.codec;

import java.io.Serializable;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Converts child references, which are serialized as the name of the child and recreated by the receiver. */
public interface References {

  /**
   * The serial form of a child reference.
   *
   * @param type the name of the type through which the child is called
   * @param proxy whether the object is of that type, rather than a {@link io.supervised.Child}
   * @param within the deadline of its calls; null for the default
   */
  record Reference(
      String child, String type, boolean proxy, @Nullable Duration within)
      implements Serializable {}

  /** Returns the serial form of an object; null if it is not a child reference. */
  @Nullable
  Reference of(Object object);

  /** Returns the stub for an object that must not be shared in its place, such as the instance of a child; any other object unchanged. */
  default Object stubFor(Object object) {
    return object;
  }

  /** Recreates a child reference on this node; null if children cannot be called through its type here. */
  @Nullable
  Object resolve(Reference reference);
}
