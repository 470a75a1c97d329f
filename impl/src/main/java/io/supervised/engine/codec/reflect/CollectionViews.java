package io.supervised.engine.codec.reflect;

import java.lang.reflect.Modifier;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Handles JDK collection views whose classes an application cannot name, such as the results of {@code keySet()},
 * {@code subList()} or {@code Map.entry}. Most are not serializable, so a plain copy is serialized instead.
 */
public final class CollectionViews {

  private CollectionViews() {}

  public static boolean isView(Object object) {
    Class<?> type = object.getClass();
    return (object instanceof Collection<?>
            || object instanceof Map<?, ?>
            || object instanceof Map.Entry<?, ?>)
        && !Modifier.isPublic(type.getModifiers())
        && JdkTypes.isJdkClass(type)
        && !JdkTypes.isAllowed(type);
  }

  /** The number of elements in a copy, each of which takes at least one byte. */
  public static int size(Object view) {
    if (view instanceof Collection<?> collection) {
      return collection.size();
    }
    return view instanceof Map<?, ?> map ? map.size() : 1;
  }

  /** A collection of the same kind, order and content. */
  public static Object plainCopy(Object view) {
    return switch (view) {
      case SortedSet<?> set -> new TreeSet<>(set);
      case Set<?> set -> new LinkedHashSet<>(set);
      case Collection<?> collection -> new ArrayList<>(collection);
      case SortedMap<?, ?> map -> new TreeMap<>(map);
      case Map<?, ?> map -> new LinkedHashMap<>(map);
      default -> new SimpleImmutableEntry<>((Map.Entry<?, ?>) view);
    };
  }
}
