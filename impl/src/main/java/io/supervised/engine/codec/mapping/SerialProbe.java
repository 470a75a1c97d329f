package io.supervised.engine.codec.mapping;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Learns from the documented serial form of a JDK collection what its API does not reveal. Serializes no element. */
final class SerialProbe extends ObjectOutputStream {
  private boolean entered;
  private final List<Object> parts = new ArrayList<>();
  private @Nullable Class<?> enumType;

  private SerialProbe() throws IOException {
    super(OutputStream.nullOutputStream());
    enableReplaceObject(true);
  }

  /** The collection behind an unmodifiable or synchronized view; a copy if that collection has a serialization proxy. */
  static Object backing(Object view) {
    Object backing = parts(view).get(0);
    if (backing instanceof Collection || backing instanceof Map) {
      return backing;
    } else if (view instanceof Map<?, ?> map) {
      return new LinkedHashMap<>(map);
    }
    return view instanceof Set<?> set
        ? new LinkedHashSet<>(set)
        : new ArrayList<>((Collection<?>) view);
  }

  /** The objects to which the serial form of an object refers directly. */
  static List<Object> parts(Object object) {
    return probe(object).parts;
  }

  /** Whether the serial form of a view refers to a collection that has a serialization proxy, and so is not among its parts. */
  static boolean refersTo(Object view, Object collection) {
    // A stream asks for the replacement of each object only once.
    return probe(view, collection).parts.size() == parts(view).size();
  }

  static boolean isFair(ArrayBlockingQueue<?> queue) {
    return parts(queue).stream()
        .anyMatch(part -> part instanceof ReentrantLock lock && lock.isFair());
  }

  /** The key type of an {@code EnumMap} or {@code EnumSet}. */
  static Class<?> enumType(Object container) {
    return requireNonNull(probe(container).enumType);
  }

  private static SerialProbe probe(Object... objects) {
    try (SerialProbe probe = new SerialProbe()) {
      for (Object object : objects) {
        probe.writeObject(object);
      }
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
    }
    parts.add(object);
    return null;
  }

  @Override
  protected void annotateClass(Class<?> type) {
    if (type.isEnum()) {
      enumType = type;
    }
  }
}
