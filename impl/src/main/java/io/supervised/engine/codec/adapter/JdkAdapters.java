package io.supervised.engine.codec.adapter;

import static io.supervised.engine.codec.adapter.GenericForms.FORMS;
import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.InvalidMarkException;
import java.nio.charset.Charset;
import java.util.AbstractMap.SimpleEntry;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The adapters for classes of the JDK. */
final class JdkAdapters {
  private static final Map<Class<?>, Adapter> ALL = Stream.of(
          Adapter.builtIn(
              Charset.class,
              String.class,
              charset -> ((Charset) charset).name(),
              name -> Charset.forName((String) name)),
          Adapter.builtIn(
                  ByteBuffer.class,
                  Map.class,
                  buffer -> describe((ByteBuffer) buffer),
                  form -> buffer((Map<?, ?>) form))
              .withIdentity(),
          entry(SimpleImmutableEntry.class, SimpleImmutableEntry::new),
          entry(SimpleEntry.class, SimpleEntry::new).withIdentity())
      .collect(Collectors.toMap(Adapter::type, adapter -> adapter));

  private JdkAdapters() {}

  static @Nullable Adapter of(Class<?> type) {
    return ALL.get(type);
  }

  private static Adapter entry(Class<?> type, Function<Map.Entry<?, ?>, Object> copy) {
    return Adapter.builtIn(
        type,
        FORMS.map,
        value -> Collections.singletonMap(
            ((Map.Entry<?, ?>) value).getKey(), ((Map.Entry<?, ?>) value).getValue()),
        form -> copy.apply(onlyEntry((Map<?, ?>) form)));
  }

  private static Map.Entry<?, ?> onlyEntry(Map<?, ?> map) {
    if (map.size() != 1) {
      throw new IllegalArgumentException(map.size() + " entries instead of one");
    }
    return map.entrySet().iterator().next();
  }

  /** Includes the bytes outside position and limit, which {@code flip} and {@code clear} make visible again. */
  private static Map<String, Object> describe(ByteBuffer buffer) {
    Map<String, Object> form = new LinkedHashMap<>();
    form.put("bytes", content(buffer));
    form.put("position", buffer.position());
    form.put("limit", buffer.limit());
    form.put("mark", mark(buffer));
    form.put("littleEndian", buffer.order().equals(ByteOrder.LITTLE_ENDIAN));
    form.put("readOnly", buffer.isReadOnly());
    form.put("direct", buffer.isDirect());
    return form;
  }

  /** Returns the buffer's own array if possible, which the rest of the value may share. */
  @SuppressWarnings("ByteBufferBackingArray") // the buffer spans the whole array
  private static byte[] content(ByteBuffer buffer) {
    if (buffer.hasArray() && buffer.array().length == buffer.capacity()) {
      return buffer.array();
    }
    byte[] bytes = new byte[buffer.capacity()];
    buffer.duplicate().clear().get(bytes);
    return bytes;
  }

  private static int mark(ByteBuffer buffer) {
    try {
      return buffer.duplicate().reset().position();
    } catch (InvalidMarkException unset) {
      return -1;
    }
  }

  private static ByteBuffer buffer(Map<?, ?> form) {
    byte[] bytes = part(form, "bytes", byte[].class);
    ByteBuffer buffer = part(form, "direct", Boolean.class)
        ? ByteBuffer.allocateDirect(bytes.length).put(bytes)
        : ByteBuffer.wrap(bytes);
    int mark = part(form, "mark", Integer.class);
    if (mark >= 0) {
      buffer.position(mark).mark();
    }
    buffer
        .limit(part(form, "limit", Integer.class))
        .position(part(form, "position", Integer.class));
    return (part(form, "readOnly", Boolean.class) ? buffer.asReadOnlyBuffer() : buffer)
        .order(
            part(form, "littleEndian", Boolean.class)
                ? ByteOrder.LITTLE_ENDIAN
                : ByteOrder.BIG_ENDIAN);
  }

  private static <T> T part(Map<?, ?> form, String name, Class<T> type) {
    return type.cast(requireNonNull(form.get(name), name));
  }
}
