package io.supervised.engine.state.mapping;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Learns from the documented serial form of a JDK collection what its API does not reveal. Serializes no element. */
final class SerialProbe extends ObjectOutputStream {
  private boolean entered;
  private @Nullable Object backing;
  private @Nullable Class<?> enumType;

  private SerialProbe() throws IOException {
    super(OutputStream.nullOutputStream());
    enableReplaceObject(true);
  }

  /** The collection behind an unmodifiable or synchronized view; a copy if that collection has a serialization proxy. */
  static Object backing(Object view) {
    Object backing = probe(view).backing;
    if (backing instanceof Collection || backing instanceof Map) {
      return backing;
    } else if (view instanceof Map<?, ?> map) {
      return new LinkedHashMap<>(map);
    }
    return view instanceof Set<?> set
        ? new LinkedHashSet<>(set)
        : new ArrayList<>((Collection<?>) view);
  }

  /** The key type of an {@code EnumMap} or {@code EnumSet}. */
  static Class<?> enumType(Object container) {
    return requireNonNull(probe(container).enumType);
  }

  private static SerialProbe probe(Object object) {
    try (SerialProbe probe = new SerialProbe()) {
      probe.writeObject(object);
      return probe;
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  @Override
  protected @Nullable Object replaceObject(Object object) {
    if (!entered) {
      entered = true;
      return object;
    } else if (backing == null) {
      backing = object;
    }
    return null;
  }

  @Override
  protected void annotateClass(Class<?> type) {
    if (type.isEnum()) {
      enumType = type;
    }
  }
}
