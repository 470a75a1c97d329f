package io.supervised.engine.codec.tagged;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes a sequence of common JDK values without a schema, each as a tag and the value. */
public final class ShortValues {

  private ShortValues() {}

  public static boolean supports(@Nullable Object value) {
    return TaggedWriter.hasShortForm(value);
  }

  /**
   * Encodes {@linkplain #supports supported} values.
   *
   * @throws IOException if they take more than {@code limit} bytes
   */
  public static byte[] encode(List<@Nullable Object> values, int limit) throws IOException {
    BoundedOutput bytes = new BoundedOutput(limit);
    TaggedWriter out = new TaggedWriter(bytes);
    for (Object value : values) {
      out.value(value);
    }
    return bytes.toByteArray();
  }

  /** Decodes the values from an offset to the end. */
  public static List<@Nullable Object> decode(byte[] bytes, int offset) throws IOException {
    TaggedReader in = new TaggedReader(bytes, offset, bytes.length - offset);
    List<@Nullable Object> values = new ArrayList<>();
    while (in.remaining() > 0) {
      values.add(in.value());
    }
    return values;
  }
}
