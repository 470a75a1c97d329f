package io.supervised.engine.codec.adapter;

import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps the generated messages and the byte strings of Protocol Buffers to their bytes. */
final class ProtobufMessages {
  static final String PACKAGE = "com.google.protobuf";

  private ProtobufMessages() {}

  /** The adapter of exactly this type. Each message class has its own, because the bytes do not name it. */
  static @Nullable Adapter of(Class<?> type) {
    if (type.getName().equals(PACKAGE + ".ByteString")) {
      LibraryMethod toBytes = LibraryMethod.of(type, "toByteArray");
      LibraryMethod copyFrom = LibraryMethod.of(type, "copyFrom", byte[].class);
      return Adapter.builtIn(type, byte[].class, toBytes::call, copyFrom::callStatic);
    }
    return isMessage(type) ? message(type) : null;
  }

  static boolean isMessage(Class<?> type) {
    return !Modifier.isAbstract(type.getModifiers())
        && Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .anyMatch(parent -> parent.getPackageName().equals(PACKAGE)
                && parent.getSimpleName().matches("GeneratedMessage(V3|Lite)?"));
  }

  private static Adapter message(Class<?> type) {
    LibraryMethod toBytes = LibraryMethod.of(type, "toByteArray");
    LibraryMethod getParser = LibraryMethod.of(type, "parser");
    LibraryMethod parse =
        LibraryMethod.of(getParser.method().getReturnType(), "parsePartialFrom", byte[].class);
    Function<Object, Object> fromBytes = bytes -> parse.call(getParser.callStatic(), bytes);
    return Adapter.builtIn(
        type,
        byte[].class,
        message -> {
          Object bytes = toBytes.call(message);
          if (!fromBytes.apply(bytes).equals(message)) {
            throw new IllegalArgumentException(
                "the message differs after parsing, as it does if it has extensions");
          }
          return bytes;
        },
        fromBytes);
  }
}
