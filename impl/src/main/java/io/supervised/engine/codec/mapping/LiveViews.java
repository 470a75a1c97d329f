package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.reflect.JdkTypes;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/**
 * Finds a view, such as {@code keySet()} or {@code subList()}, of a collection in the same tree. A view is stored as a copy, which is
 * right only if its collection is not stored with it. The JDK does not reveal that collection, so each kind of view has its own test.
 */
final class LiveViews {

  private static final Set<Class<?>> WHOLE_SET_ITERATORS = Set.of(
      new TreeSet<>().iterator().getClass(),
      new ConcurrentSkipListSet<>().iterator().getClass());

  private static final Class<?> AS_LIST = Arrays.asList(1, 2).getClass();

  private final Set<Object> stored;

  /** The views that maps create once and then return again. */
  private final Set<Object> ofMaps = identitySet();

  private final List<Object> sorted = new ArrayList<>();
  private final List<Object> enumSets = new ArrayList<>();
  private final List<List<?>> lists = new ArrayList<>();

  /** Takes the identity set of all objects of a tree. */
  LiveViews(Set<Object> stored) {
    this.stored = stored;
    for (Object object : stored) {
      if (!JdkTypes.isJdkClass(object.getClass())
          && !(object instanceof HashMap || object instanceof TreeMap)) {
        continue;
      }
      if (object instanceof Map<?, ?> map) {
        Collections.addAll(ofMaps, map.keySet(), map.values(), map.entrySet());
      }
      if (object instanceof SortedMap || object instanceof SortedSet) {
        sorted.add(object);
      } else if (object instanceof EnumSet) {
        enumSets.add(object);
      } else if (object instanceof List<?> list) {
        lists.add(list);
      }
    }
  }

  /** Whether a collection of a supported class can be a view all the same. */
  static boolean mayBeView(Object container) {
    return container.getClass() == AS_LIST
        || container instanceof ConcurrentHashMap.KeySetView
        || (container instanceof SortedSet<?> set
            && !WHOLE_SET_ITERATORS.contains(set.iterator().getClass()));
  }

  @SuppressWarnings("ReferenceEquality")
  boolean isLive(Object view) {
    if (ofMaps.contains(view)) {
      return true;
    } else if (view instanceof ConcurrentHashMap.KeySetView<?, ?> keys) {
      return stored.contains(keys.getMap());
    } else if (WrapperType.forClass(view.getClass()) != null) {
      return enumSets.stream().anyMatch(set -> set.equals(view) && SerialProbe.refersTo(view, set));
    } else if (view instanceof Serializable && !(view instanceof SortedSet)) {
      return SerialProbe.parts(view).stream()
          .anyMatch(part ->
              (part instanceof Map || part instanceof Collection || part instanceof Object[])
                  && stored.contains(part));
    } else if (view instanceof List<?> part) {
      return mayBeSublist(part);
    }
    return view instanceof Collection<?> elements
        && (view instanceof SortedSet
            || view.getClass().getName().matches(".*(TreeMap|SkipListMap|AbstractMap)\\$.*"))
        && sorted.stream().anyMatch(other -> other != view && mayBeRangeOf(elements, other));
  }

  /** A range of a sorted collection has no exact test, so it counts as a view of any such collection that has the very same elements. */
  private static boolean mayBeRangeOf(Collection<?> view, Object sorted) {
    Set<Object> elements = identitySet();
    elements.addAll(ContainerType.elements(sorted));
    return view.stream()
        .allMatch(each ->
            elements.contains(each instanceof Map.Entry<?, ?> entry ? entry.getKey() : each));
  }

  /** A sublist has no exact test that leaves it unchanged, so it counts as a view of any list that has the very same run of elements. */
  @SuppressWarnings("ReferenceEquality")
  private boolean mayBeSublist(List<?> view) {
    String name = view.getClass().getName();
    if (view.isEmpty() // the first change of its list would invalidate it
        || name.startsWith("java.util.ImmutableCollections$")) {
      return false;
    }
    Object[] run = view.toArray();
    boolean reversible = name.contains("Reverse");
    return lists.stream()
        .filter(list -> list != view && mayBack(list, name))
        .map(List::toArray)
        .anyMatch(elements ->
            contains(elements, run, false) || (reversible && contains(elements, run, true)));
  }

  /** The two lists with a sublist class of their own have no other, and an immutable list or a wrapper has none of these. */
  private static boolean mayBack(List<?> list, String viewClass) {
    ContainerType type = ContainerType.of(list);
    if (WrapperType.forClass(list.getClass()) != null || (type != null && type.isImmutable())) {
      return false;
    }
    return viewClass.contains("Reverse")
        || list.getClass().getName().equals(viewClass)
        || ((list instanceof ArrayList) == viewClass.startsWith("java.util.ArrayList$")
            && (list instanceof CopyOnWriteArrayList)
                == viewClass.contains(".CopyOnWriteArrayList$"));
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean contains(Object[] elements, Object[] run, boolean reversed) {
    return IntStream.rangeClosed(0, elements.length - run.length)
        .anyMatch(start -> IntStream.range(0, run.length)
            .allMatch(at -> elements[start + at] == run[reversed ? run.length - 1 - at : at]));
  }

  private static Set<Object> identitySet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }
}
