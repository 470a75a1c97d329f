package io.supervised.engine.codec;

import io.supervised.engine.codec.tagged.FlatCollection;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Encodes the objects of a call by field, for the {@link Codec}. Methods throw {@link io.supervised.SerializationException}. Thread-safe. */
public interface FieldFormat {

  /**
   * Returns bytes that do not begin like a Java serialization stream, or null if the objects need Java serialization.
   *
   * @param names the start of each value's path in messages
   */
  byte @Nullable [] write(List<String> names, @Nullable Object[] values, int maxBytes);

  /**
   * Passes the values of a call without a document, if all are immutable values or distinct collections of those, and
   * their document would certainly be within the size limit. The receiver gets the same values either way.
   *
   * @param local whether to replace each collection by its copy, and not by a {@link FlatCollection} of short forms
   * @param sizes receives an estimate of their bytes, which is valid only if a collection is replaced
   * @return the same array if the values have no collection, or need a document
   */
  @Nullable
  Object[] flatten(@Nullable Object[] values, boolean local, SizeEstimate sizes);

  /** Throws a {@link RuntimeException} if the collection is not a result of {@link #flatten}. */
  Object restore(FlatCollection collection);

  /** Passes the path of each field that the classes of this node lack to {@code dropped}. */
  @Nullable
  Object[] read(byte[] bytes, String label, Consumer<String> dropped) throws IOException;
}
