package io.supervised.workflow;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the sets and maps of a value whose order can differ between its copies with linked ones. Each JVM shuffles
 * {@code Set.of} and {@code Map.of} in its own way, and has its own hash codes for enums.
 */
final class IterationOrder {

  private static final Pattern UNMODIFIABLE = Pattern.compile(
      "java\\.util\\.(ImmutableCollections\\$.*|Collections\\$(Unmodifiable|Singleton)(Set|Map|.*List))");

  private final IdentityHashMap<Object, Object> replacements = new IdentityHashMap<>();

  /** The parts of the application's own value stay untouched, even if an adapter shares them with the copy. */
  IterationOrder(Set<Object> originals) {
    originals.forEach(part -> replacements.put(part, part));
  }

  static boolean varies(Object part) {
    Set<?> keys = keysOf(part);
    if (keys.size() < 2
        || keys.spliterator().hasCharacteristics(Spliterator.ORDERED)
        || part instanceof EnumSet
        || part instanceof EnumMap
        || part instanceof CopyOnWriteArraySet) {
      return false;
    } else if (!part.getClass().getName().startsWith("java.")) {
      return keyWithoutHashCode(part)
          .isPresent(); // a library's map may have an order that it does not declare
    }
    return isUnmodifiable(part) || !keys.stream().allMatch(Values::isScalar);
  }

  static Optional<?> keyWithoutHashCode(Object table) {
    return keysOf(table).stream()
        .filter(key ->
            key != null && !(key instanceof Enum) && key.hashCode() == System.identityHashCode(key))
        .findAny();
  }

  private static Set<?> keysOf(Object part) {
    if (part instanceof Map<?, ?> map) {
      return map.keySet();
    }
    return part instanceof Set<?> set ? set : Set.of();
  }

  private static boolean isUnmodifiable(Object container) {
    return UNMODIFIABLE.matcher(container.getClass().getName()).matches();
  }

  /** Changes a private copy, and returns it or its replacement. Throws if an owner does not accept a replacement. */
  @SuppressWarnings("ReferenceEquality")
  Object fix(Object copy) throws ReflectiveOperationException {
    Object known = replacements.putIfAbsent(copy, copy);
    if (known != null) {
      return known;
    }
    boolean changed = varies(copy);
    for (Object part : Values.partsOf(copy)) {
      changed |= fix(part) != part;
    }
    Object fixed = changed ? rebuild(copy) : copy;
    replacements.put(copy, fixed);
    return fixed;
  }

  @SuppressWarnings("unchecked") // a replacement has the interface of its original
  private Object rebuild(Object owner) throws ReflectiveOperationException {
    switch (owner) {
      case Map<?, ?> _ -> {
        return rebuildMap((Map<Object, Object>) owner);
      }
      case Collection<?> _ -> {
        return rebuildCollection((Collection<Object>) owner);
      }
      case Optional<?> optional -> {
        return optional.map(this::replacementOf);
      }
      case Record _ -> {
        return rebuildRecord(owner);
      }
      case Object[] elements -> Arrays.setAll(elements, at -> replacementOf(elements[at]));
      default -> {
        for (Field field : Values.fieldsOf(owner.getClass())) {
          field.set(owner, replacementOf(field.get(owner)));
        }
      }
    }
    return owner;
  }

  private Object rebuildMap(Map<Object, Object> map) {
    Map<Object, Object> linked = new LinkedHashMap<>();
    map.forEach((key, value) -> linked.put(replacementOf(key), replacementOf(value)));
    if (isUnmodifiable(map)) {
      return Collections.unmodifiableMap(linked);
    } else if (map.getClass() == HashMap.class) {
      return linked;
    }
    map.clear();
    map.putAll(linked);
    return map;
  }

  private Object rebuildCollection(Collection<Object> elements) {
    List<Object> fixed = elements.stream().map(this::replacementOf).toList();
    if (isUnmodifiable(elements)) {
      return elements instanceof Set
          ? Collections.unmodifiableSet(new LinkedHashSet<>(fixed))
          : fixed;
    } else if (elements.getClass() == HashSet.class) {
      return new LinkedHashSet<>(fixed);
    } else if (elements instanceof List<Object> list) {
      list.replaceAll(this::replacementOf);
    } else {
      elements.clear();
      elements.addAll(fixed);
    }
    return elements;
  }

  private Object rebuildRecord(Object owner) throws ReflectiveOperationException {
    RecordComponent[] components = owner.getClass().getRecordComponents();
    List<Object> arguments = new ArrayList<>();
    for (RecordComponent component : components) {
      Field field = owner.getClass().getDeclaredField(component.getName());
      field.setAccessible(true);
      arguments.add(replacementOf(field.get(owner)));
    }
    Constructor<?> canonical = owner
        .getClass()
        .getDeclaredConstructor(
            Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
    canonical.setAccessible(true);
    return canonical.newInstance(arguments.toArray());
  }

  @SuppressWarnings("NullAway") // null stays null
  private Object replacementOf(@Nullable Object part) {
    return replacements.getOrDefault(part, part);
  }
}
