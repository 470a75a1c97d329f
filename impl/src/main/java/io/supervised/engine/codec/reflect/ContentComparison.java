package io.supervised.engine.codec.reflect;

import io.supervised.engine.base.failure.Unchecked;
import io.supervised.engine.codec.tagged.TaggedWriter;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compares a value with what a constructor has made of it. A defensive copy counts as the same, even in another collection class. */
public final class ContentComparison {

  /** A constructor does not copy deeper than this, and the comparison ends at the first shared object. */
  private static final int MAX_DEPTH = 64;

  private final Set<Object> entered = Collections.newSetFromMap(new IdentityHashMap<>(4));

  /** The content that a collection, map or array had at some time. A map has its keys and values in turn. */
  private record Before(Object container, List<@Nullable Object> content) {}

  private ContentComparison() {}

  /** Returns what {@link #same} needs to detect that a constructor has modified a container in place; any other value unchanged. */
  public static @Nullable Object snapshot(@Nullable Object value) {
    if (value != null && value.getClass().isArray() && !(value instanceof Object[])) {
      Object copy = Array.newInstance(value.getClass().getComponentType(), Array.getLength(value));
      System.arraycopy(value, 0, copy, 0, Array.getLength(value));
      return copy;
    }
    return value != null && isContainer(value) ? new Before(value, content(value)) : value;
  }

  @SuppressWarnings("ReferenceEquality") // avoids the rest for nearly all components
  public static boolean same(Object given, @Nullable Object kept) {
    if (given == kept
        || ((given instanceof Number || given instanceof String) && given.equals(kept))) {
      return true;
    }
    return new ContentComparison().same(given, kept, 0);
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean same(@Nullable Object given, @Nullable Object kept, int depth) {
    if (given == kept || depth == MAX_DEPTH) {
      return true;
    } else if (given == null || kept == null) {
      return false;
    } else if (given instanceof Before snapshot) {
      return sameContent(snapshot.container(), snapshot.content(), kept, depth);
    } else if (isContainer(given)) {
      return !entered.add(given) || sameContent(given, content(given), kept, depth);
    } else if (given instanceof Optional<?> optional && kept instanceof Optional<?> other) {
      return same(optional.orElse(null), other.orElse(null), depth + 1);
    } else if (given.getClass() == kept.getClass() && ClassLayout.isByField(given.getClass())) {
      return !entered.add(given) || sameFields(given, kept, depth) || isEqual(given, kept);
    } else if (given.getClass().isArray() || given instanceof Enum) {
      return Objects.deepEquals(given, kept);
    }
    return hasEquals(given.getClass()) ? isEqual(given, kept) : given.getClass() == kept.getClass();
  }

  private boolean sameFields(Object given, Object kept, int depth) {
    return ClassLayout.storedFields(given.getClass()).stream()
        .filter(Field::trySetAccessible)
        .allMatch(field ->
            same(ObjectPath.valueOf(field, given), ObjectPath.valueOf(field, kept), depth + 1));
  }

  private boolean sameContent(
      Object container, List<@Nullable Object> given, Object kept, int depth) {
    if (!isContainer(kept)) {
      return false;
    }
    List<@Nullable Object> now = content(kept);
    if (given.size() != now.size()) {
      return false;
    } else if (container instanceof Set || container instanceof Map) {
      return sameInAnyOrder(given, now, container instanceof Map ? 2 : 1, depth);
    }
    return IntStream.range(0, now.size())
        .allMatch(at -> same(given.get(at), now.get(at), depth + 1));
  }

  /** Pairs only the keys that are values. The hash code of any other object may not be final yet, so only their number counts. */
  private boolean sameInAnyOrder(
      List<@Nullable Object> given, List<@Nullable Object> kept, int width, int depth) {
    Map<@Nullable Object, Integer> positions = new HashMap<>();
    for (int at = 0; at < kept.size(); at += width) {
      if (isValue(kept.get(at))) {
        positions.put(kept.get(at), at);
      }
    }
    for (int at = 0; at < given.size(); at += width) {
      if (isValue(given.get(at))) {
        Integer partner = positions.get(given.get(at));
        if (partner == null
            || (width == 2 && !same(given.get(at + 1), kept.get(partner + 1), depth + 1))) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean isValue(@Nullable Object key) {
    return TaggedWriter.hasShortForm(key) || key instanceof Enum || key instanceof Temporal;
  }

  private static boolean isContainer(Object value) {
    return value instanceof Collection || value instanceof Map || value instanceof Object[];
  }

  private static List<@Nullable Object> content(Object container) {
    List<@Nullable Object> content = new ArrayList<>();
    if (container instanceof Map<?, ?> map) {
      map.forEach((key, value) -> Collections.addAll(content, key, value));
    } else {
      content.addAll(
          container instanceof Object[] array ? Arrays.asList(array) : (Collection<?>) container);
    }
    return content;
  }

  private static boolean hasEquals(Class<?> type) {
    var equals = Unchecked.call(() -> type.getMethod("equals", Object.class));
    return equals.getDeclaringClass() != Object.class;
  }

  private static boolean isEqual(Object given, Object kept) {
    try {
      return given.equals(kept);
    } catch (RuntimeException | StackOverflowError incompleteOrCyclic) {
      return false;
    }
  }
}
