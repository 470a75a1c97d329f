package io.supervised.engine.codec;

import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.tagged.Tag;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Codecs for tests, and frames that no codec would write. */
public final class Codecs {

  static final int MAX_BYTES = 1_000_000;

  private static final ClassLoader LOADER = Codecs.class.getClassLoader();

  private Codecs() {}

  /** A codec that allows all classes of this package. */
  static Codec open() {
    return allowing("io.supervised.engine.codec.*");
  }

  /** A codec that allows only JDK classes and these patterns. */
  static Codec allowing(String... patterns) {
    return new Codec(
        AllowList.of(List.of(), List.of(patterns)),
        List.of(),
        LOADER,
        MAX_BYTES,
        NoReferences.INSTANCE);
  }

  /** A codec that allows the classes that a bean's signatures reach. */
  public static Codec serving(Class<?> bean) {
    return new Codec(
        AllowList.of(List.of(bean), List.of()),
        List.of(),
        LOADER,
        MAX_BYTES,
        NoReferences.INSTANCE);
  }

  static Codec limitedTo(int maxBytes) {
    return new Codec(
        AllowList.of(List.of(), List.of("io.supervised.engine.codec.*")),
        List.of(),
        LOADER,
        maxBytes,
        NoReferences.INSTANCE);
  }

  @SuppressWarnings(
      "NullAway") // javac 17 does not show NullAway the @Nullable of an array in a class file
  public static @Nullable Object[] copy(Codec codec, @Nullable Object... values) {
    byte[] bytes = codec.encode(values, "argument");
    return codec.decode(bytes, 0, bytes.length, "argument");
  }

  /** Encodes and decodes one object. */
  static <T> T copyOf(T value) {
    @Nullable Object copy = copy(open(), value)[0];
    @SuppressWarnings("unchecked")
    T typed = (T) value.getClass().cast(copy);
    if (typed == null) {
      throw new AssertionError(value + " arrived as null");
    }
    return typed;
  }

  static @Nullable Object[] decode(Codec codec, byte[] frame) {
    return codec.decode(frame, 0, frame.length, "argument");
  }

  /** The frame of one object, written without the checks of the writer. */
  static byte[] forged(Object value) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(1);
    bytes.write(Tag.OBJECT);
    try (ObjectOutputStream stream = new ObjectOutputStream(bytes)) {
      stream.writeObject(value);
    }
    return bytes.toByteArray();
  }
}
