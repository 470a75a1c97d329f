package io.supervised.cdi.values;

import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares two object graphs by class names, values, order and sharing, with none of the engine's code. The copy may belong to the
 * other release of the {@link GeneratedClasses}.
 */
final class GraphComparison {

  private record Pair(Object expected, Object actual, String path, boolean inSerialForm) {}

  private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();
  private final IdentityHashMap<Object, Object> originals = new IdentityHashMap<>();
  private final Deque<Pair> pending = new ArrayDeque<>();

  /** A custom serial form has its own copy of an immutable object that it shares with the rest. */
  private boolean inSerialForm;

  /** Java serialization, which only a graph with a possible refusal needs, leaves transient fields null. */
  private final boolean initializesTransient;

  private GraphComparison(GeneratedGraph graph) {
    initializesTransient = graph.refusals.isEmpty();
  }

  static void assertEqual(GeneratedGraph expected, Object actual) throws IllegalAccessException {
    GraphComparison comparison = new GraphComparison(expected);
    comparison.add(expected.root, actual, "root");
    while (!comparison.pending.isEmpty()) {
      comparison.compare(comparison.pending.remove());
    }
  }

  /** The instance fields of a class and its superclasses. */
  static List<Field> fields(Class<?> type) {
    return Stream.<Class<?>>iterate(type, at -> at != Object.class, Class::getSuperclass)
        .flatMap(at -> Stream.of(at.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
        .toList();
  }

  private void add(Object expected, Object actual, String path) {
    pending.add(
        new Pair(expected, actual, path.length() > 200 ? path.substring(100) : path, inSerialForm));
  }

  private void compare(Pair pair) throws IllegalAccessException {
    Object expected = pair.expected();
    Object actual = pair.actual();
    String path = pair.path();
    require(typeOf(expected), typeOf(actual), path);
    inSerialForm = pair.inSerialForm() || typeOf(expected).endsWith("Opaque");
    if (expected == null || (hasIdentity(expected) && isSeen(pair))) {
      return;
    }
    if (expected.getClass().isArray()) {
      require(Array.getLength(expected), Array.getLength(actual), path + ".length");
      IntStream.range(0, Array.getLength(expected))
          .forEach(
              at -> add(Array.get(expected, at), Array.get(actual, at), path + "[" + at + "]"));
    } else if (expected instanceof Map<?, ?> map) {
      Map<?, ?> other = (Map<?, ?>) actual;
      List<?> keys = ordered(map.keySet(), map);
      List<?> otherKeys = ordered(other.keySet(), other);
      add(keys.toArray(), otherKeys.toArray(), path + ".keys");
      add(
          keys.stream().map(map::get).toArray(),
          otherKeys.stream().map(other::get).toArray(),
          path + ".values");
    } else if (expected instanceof Collection<?> collection) {
      Collection<?> other = (Collection<?>) actual;
      require(
          true,
          !(other instanceof Set) || other.containsAll(new ArrayList<>(other)),
          path + " finds its elements");
      add(ordered(collection, collection).toArray(), ordered(other, other).toArray(), path);
    } else if (expected instanceof Optional<?> optional) {
      add(optional.orElse(null), ((Optional<?>) actual).orElse(null), path);
    } else if (expected.getClass().getName().startsWith("generated.")) {
      compareFields(expected, actual, path);
    } else {
      require(
          expected instanceof AtomicLong ? expected.toString() : expected,
          actual instanceof AtomicLong ? actual.toString() : actual,
          path);
    }
  }

  private void compareFields(Object expected, Object actual, String path)
      throws IllegalAccessException {
    Map<String, Field> theirs = fields(actual.getClass()).stream()
        .collect(Collectors.toMap(GraphComparison::logicalName, field -> field));
    for (Field field : fields(expected.getClass())) {
      Field other = theirs.get(logicalName(field));
      if (Modifier.isTransient(field.getModifiers())) {
        // A call leaves those of a serializable class null.
        boolean constructed = !(actual instanceof Serializable)
            && initializesTransient
            && Stream.of(actual.getClass().getDeclaredConstructors())
                .anyMatch(each -> each.getParameterCount() == 0);
        require(
            true,
            !constructed || List.of().equals(other.get(actual)),
            path + "." + field.getName() + " is initialized");
      } else if (other != null || !field.getName().startsWith("removed")) {
        add(field.get(expected), other.get(actual), path + "." + logicalName(field));
      }
    }
  }

  private static String logicalName(Field field) {
    return field.getDeclaringClass().getSimpleName() + "#"
        + field.getName().replace("renamed", "f");
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean isSeen(Pair pair) {
    Object copy = copies.putIfAbsent(pair.expected(), pair.actual());
    Object original = originals.putIfAbsent(pair.actual(), pair.expected());
    require(
        true,
        copy == null ? original == null : copy == pair.actual(),
        pair.path() + " is shared alike");
    return copy != null;
  }

  /** The JDK shares its empty immutable collections as it likes. */
  private boolean hasIdentity(Object value) {
    if (inSerialForm
        && (value instanceof Record || typeOf(value).contains("ImmutableCollections"))) {
      return false;
    } else if (value instanceof Collection || value instanceof Map) {
      return !value.getClass().getName().contains("ImmutableCollections")
          || !(value instanceof Map<?, ?> map ? map.isEmpty() : ((Collection<?>) value).isEmpty());
    }
    return value.getClass().isArray()
        || value instanceof Date
        || value instanceof AtomicLong
        || value.getClass().getName().startsWith("generated.");
  }

  private static List<?> ordered(Collection<?> elements, Object container) {
    List<Object> list = new ArrayList<>(elements);
    if (container
        .getClass()
        .getName()
        .matches(".*(\\.HashSet|\\.HashMap|ConcurrentHashMap|ImmutableCollections.(Set|Map).*)")) {
      list.sort(Comparator.comparing(GraphComparison::label));
    }
    return list;
  }

  private static String label(Object key) {
    try {
      for (Field field : key.getClass().getName().startsWith("generated.")
          ? fields(key.getClass())
          : List.<Field>of()) {
        if (field.getName().equals("id")) {
          return "#" + field.get(key);
        }
      }
      return key.toString();
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static String typeOf(Object value) {
    return value == null ? "null" : value.getClass().getName();
  }

  private static void require(Object expected, Object actual, String path) {
    if (!expected.equals(actual)) {
      throw new AssertionError(path + ": expected " + expected + ", but was " + actual);
    }
  }
}
