package io.supervised.engine.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the shortest path from a value to an object in it, for messages:
 * {@code argument 2 -> order -> lines[3] -> engine}.
 */
final class ObstaclePath {
  /* The search follows references, which approximates serialization: a class with a custom serial form may hold the
   * object elsewhere, and fields in closed modules are inaccessible. The path then consists of its start alone. The
   * search runs over application objects after a call has failed, so it is bounded and tolerates their exceptions. */

  private static final int MAX_OBJECTS = 10_000;
  private static final int MAX_ELEMENTS = 1_000_000; // per collection, which may repeat one element
  private static final int MAX_DEPTH = 100;
  private static final int MAX_KEY = 40;

  private record Place(Object object, @Nullable Place holder, String step, int depth) {

    String path() {
      return holder == null ? step : holder.path() + step;
    }
  }

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Place> open = new ArrayDeque<>();

  private ObstaclePath() {}

  /** The label of a value, such as {@code argument 2}; without a number if it is the only value. */
  static String start(String what, int index, int count) {
    return count == 1 ? what : what + " " + (index + 1);
  }

  /** The path to the nearest matching object, or {@code start} alone if none is found. */
  static String find(@Nullable Object root, String start, Predicate<Object> wanted) {
    Place place = new ObstaclePath().search(root, start, wanted);
    return place == null ? start : place.path();
  }

  /** Whether a matching object is reachable from the root. */
  static boolean contains(@Nullable Object root, Predicate<Object> wanted) {
    return new ObstaclePath().search(root, "", wanted) != null;
  }

  private @Nullable Place search(@Nullable Object root, String start, Predicate<Object> wanted) {
    add(root, null, start);
    while (!open.isEmpty()) {
      Place place = open.remove();
      if (wanted.test(place.object())) {
        return place;
      }
      try {
        addContent(place);
      } catch (RuntimeException | LinkageError unreadable) {
        // skip only the content of an object that cannot be inspected
      }
    }
    return null;
  }

  private void add(@Nullable Object object, @Nullable Place holder, String step) {
    int depth = holder == null ? 0 : holder.depth() + 1;
    if (object != null && depth < MAX_DEPTH && seen.size() < MAX_OBJECTS && seen.add(object)) {
      open.add(new Place(object, holder, step, depth));
    }
  }

  private void addContent(Place place) {
    Object object = place.object();
    if (object instanceof Object[] array) {
      addElements(Arrays.asList(array), place);
    } else if (object instanceof Collection<?> collection) {
      addElements(collection, place);
    } else if (object instanceof Map<?, ?> map) {
      map.forEach((key, value) -> {
        add(key, place, " -> key " + nameOf(key));
        add(value, place, "[" + nameOf(key) + "]");
      });
    } else if (object instanceof Optional<?> optional) {
      add(optional.orElse(null), place, " -> value");
    } else if (object instanceof Throwable thrown) {
      add(thrown.getCause(), place, " -> cause");
    }
    addFields(place);
  }

  private void addElements(Iterable<?> elements, Place place) {
    int index = 0;
    for (Object element : elements) {
      if (seen.size() == MAX_OBJECTS || index == MAX_ELEMENTS) {
        return;
      }
      add(element, place, "[" + index++ + "]");
    }
  }

  private void addFields(Place place) {
    for (Class<?> at = place.object().getClass(); at != null; at = at.getSuperclass()) {
      for (Field field : at.getDeclaredFields()) {
        int modifiers = field.getModifiers();
        if (!Modifier.isStatic(modifiers)
            && !Modifier.isTransient(modifiers)
            && !field.getType().isPrimitive()
            && field.trySetAccessible()) {
          add(valueOf(field, place.object()), place, " -> " + field.getName());
        }
      }
    }
  }

  static @Nullable Object valueOf(Field field, Object object) {
    try {
      return field.get(object);
    } catch (IllegalAccessException e) {
      throw new AssertionError("the field was made accessible", e);
    }
  }

  /** Returns a key as short text if that runs no application code, and otherwise its class name. */
  private static String nameOf(@Nullable Object key) {
    if (key == null || TaggedWriter.knows(key)) {
      String text = String.valueOf(key);
      return text.length() <= MAX_KEY ? text : text.substring(0, MAX_KEY) + "...";
    }
    return key instanceof Enum<?> constant ? constant.name() : key.getClass().getTypeName();
  }
}
