package io.supervised.engine.state.mapping;

import io.supervised.engine.state.tree.NodeKind;
import io.supervised.engine.state.tree.Shape;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A JDK collection or map that is stored by its elements. The names are part of the stored format.
 *
 * @param type what the restored object is an instance of
 * @param hashed whether the iteration order is arbitrary
 * @param create makes an empty container from the value of the shape's field, if it has one
 * @param freeze makes the immutable result from the filled container; null if that is the result
 */
@SuppressWarnings({"unchecked", "rawtypes", "JdkObsolete"
}) // restores whatever the application has chosen
record ContainerType(
    Shape shape,
    Class<?> type,
    boolean hashed,
    Function<@Nullable Object, Object> create,
    @Nullable UnaryOperator<Object> freeze) {
  static final String ENUM_TYPE = "enum";
  private static final String COMPARATOR = "comparator";

  private static final ContainerType LIST_OF = frozen(
      "List.of", List.class, ArrayList::new, list -> ((List) list).stream().toList());
  private static final ContainerType AS_LIST = frozen(
      "Arrays.asList", List.class, ArrayList::new, list -> Arrays.asList(((List) list).toArray()));
  private static final ContainerType SET_OF =
      frozen("Set.of", Set.class, HashSet::new, set -> Set.copyOf((Set) set));
  private static final ContainerType MAP_OF =
      frozen("Map.of", Map.class, HashMap::new, map -> Map.copyOf((Map) map));
  private static final ContainerType SMALL_SET =
      frozen("singleton", Set.class, HashSet::new, set -> singleton((Set) set));
  private static final ContainerType SMALL_MAP =
      frozen("singletonMap", Map.class, HashMap::new, map -> singletonMap((Map) map));

  /** The first that fits is used if the stored type does not fit the declared one. */
  private static final List<ContainerType> ALL = List.of(
      plain(ArrayList::new, false),
      plain(LinkedHashSet::new, false),
      plain(HashSet::new, true),
      plain(ArrayDeque::new, false),
      plain(LinkedList::new, false),
      plain(Vector::new, false),
      plain(Stack::new, false),
      plain(CopyOnWriteArrayList::new, false),
      plain(CopyOnWriteArraySet::new, false),
      plain(ConcurrentLinkedQueue::new, false),
      plain(ConcurrentLinkedDeque::new, false),
      plain(ConcurrentHashMap::newKeySet, true),
      with(
          LinkedHashMap.class,
          "accessOrder",
          order -> new LinkedHashMap<>(16, 0.75f, Objects.equals(order, true))),
      plain(HashMap::new, true),
      plain(ConcurrentHashMap::new, true),
      plain(Hashtable::new, true),
      with(TreeSet.class, COMPARATOR, order -> new TreeSet<>((Comparator) order)),
      with(TreeMap.class, COMPARATOR, order -> new TreeMap<>((Comparator) order)),
      with(PriorityQueue.class, COMPARATOR, order -> new PriorityQueue<>((Comparator) order)),
      with(
          ConcurrentSkipListSet.class,
          COMPARATOR,
          order -> new ConcurrentSkipListSet<>((Comparator) order)),
      with(
          ConcurrentSkipListMap.class,
          COMPARATOR,
          order -> new ConcurrentSkipListMap<>((Comparator) order)),
      with(EnumSet.class, ENUM_TYPE, type -> EnumSet.noneOf((Class) type)),
      with(EnumMap.class, ENUM_TYPE, type -> new EnumMap<>((Class) type)),
      LIST_OF,
      AS_LIST,
      SET_OF,
      MAP_OF,
      SMALL_SET,
      SMALL_MAP);

  private static final Map<Class<?>, ContainerType> BY_CLASS = byClass();

  private static Map<Class<?>, ContainerType> byClass() {
    Map<Class<?>, ContainerType> types = new HashMap<>();
    ALL.forEach(type -> types.put(type.type, type));
    Map.of(
            LIST_OF,
            List.of(List.of(), List.of(1), Collections.emptyList(), Collections.singletonList(1)),
            AS_LIST,
            List.of(Arrays.asList(1, 2)),
            SET_OF,
            List.of(Set.of(), Set.of(1)),
            MAP_OF,
            List.of(Map.of(), Map.of(1, 1)),
            SMALL_SET,
            List.of(Collections.emptySet(), Collections.singleton(1)),
            SMALL_MAP,
            List.of(Collections.emptyMap(), Collections.singletonMap(1, 1)))
        .forEach((type, samples) -> samples.forEach(sample -> types.put(sample.getClass(), type)));
    return types;
  }

  static @Nullable ContainerType of(Object object) {
    return BY_CLASS.get(object instanceof EnumSet ? EnumSet.class : object.getClass());
  }

  /** The stored type if the declared one accepts it, or else a default. */
  static @Nullable ContainerType choose(NodeKind kind, String stored, Class<?> declared) {
    ContainerType chosen = null;
    for (ContainerType type : ALL) {
      if (type.shape.kind() == kind
          && declared.isAssignableFrom(type.type)
          && (chosen == null || type.shape.type().current().equals(stored))) {
        chosen = type;
      }
    }
    return chosen;
  }

  Object empty(@Nullable Object parameter) {
    return create.apply(parameter);
  }

  /** The value of the shape's field. */
  static @Nullable Object parameter(Object container) {
    if (container instanceof SortedSet set) {
      return set.comparator();
    } else if (container instanceof SortedMap map) {
      return map.comparator();
    } else if (container instanceof PriorityQueue queue) {
      return queue.comparator();
    } else if (container instanceof LinkedHashMap map) {
      return hasAccessOrder(map);
    }
    Collection<Enum> constants =
        container instanceof Map map ? map.keySet() : (Collection) container;
    return (constants.isEmpty()
            ? SerialProbe.enumType(container)
            : constants.iterator().next().getDeclaringClass())
        .getName();
  }

  private static boolean hasAccessOrder(LinkedHashMap<?, ?> map) {
    Map<Integer, Integer> probe = (Map) map.clone();
    probe.clear();
    Stream.of(1, 2, 1).forEach(key -> probe.put(key, key));
    return probe.keySet().iterator().next() == 2;
  }

  /** Replaces the content of a container; false if it has dropped elements as duplicates. */
  static boolean fill(Object container, List<@Nullable Object> elements) {
    if (container instanceof Map map) {
      map.clear();
      for (int at = 0; at < elements.size(); at += 2) {
        map.put(elements.get(at), elements.get(at + 1));
      }
      return 2 * map.size() == elements.size();
    }
    Collection collection = (Collection) container;
    collection.clear();
    collection.addAll(elements);
    return collection.size() == elements.size();
  }

  private static Set<?> singleton(Set<?> set) {
    return switch (set.size()) {
      case 0 -> Collections.emptySet();
      case 1 -> Collections.singleton(set.iterator().next());
      default -> Collections.unmodifiableSet(set);
    };
  }

  private static Map<?, ?> singletonMap(Map<?, ?> map) {
    return switch (map.size()) {
      case 0 -> Collections.emptyMap();
      case 1 ->
        Collections.singletonMap(
            map.keySet().iterator().next(), map.values().iterator().next());
      default -> Collections.unmodifiableMap(map);
    };
  }

  private static ContainerType plain(Supplier<Object> create, boolean hashed) {
    Class<?> type = create.get().getClass();
    return new ContainerType(
        Shape.of(kind(type), type.getSimpleName()), type, hashed, none -> create.get(), null);
  }

  private static ContainerType with(
      Class<?> type, String parameter, Function<@Nullable Object, Object> create) {
    return new ContainerType(
        Shape.of(kind(type), type.getSimpleName(), parameter), type, false, create, null);
  }

  private static ContainerType frozen(
      String name, Class<?> type, Supplier<Object> create, UnaryOperator<Object> freeze) {
    return new ContainerType(
        Shape.of(kind(type), name), type, type != List.class, none -> create.get(), freeze);
  }

  static NodeKind kind(Class<?> type) {
    return Map.class.isAssignableFrom(type) ? NodeKind.MAP : NodeKind.LIST;
  }
}
