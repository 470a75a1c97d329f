package io.supervised.engine.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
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
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.PriorityBlockingQueue;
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
public record ContainerType(
    Shape shape,
    Class<?> type,
    boolean hashed,
    Function<@Nullable Object, Object> create,
    @Nullable UnaryOperator<Object> freeze) {
  public static final String ENUM_TYPE = "enum";
  private static final String COMPARATOR = "comparator";

  private static final String CAPACITY = "capacity";

  /** An {@code ArrayBlockingQueue} allocates its capacity at once. */
  private static final int MAX_ARRAY_CAPACITY = 1 << 24;

  private static final ContainerType LIST_OF = frozen(
      "List.of", List.class, ArrayList::new, list -> ((List) list).stream().toList());
  private static final ContainerType NULL_HOSTILE_LIST =
      listVariant("List.copyOf", ContainerType::nullHostile);
  private static final ContainerType SMALL_LIST =
      listVariant("singletonList", ContainerType::singletonList);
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
      sorted(TreeSet.class, TreeSet::new),
      sorted(TreeMap.class, TreeMap::new),
      sorted(PriorityQueue.class, PriorityQueue::new),
      sorted(ConcurrentSkipListSet.class, ConcurrentSkipListSet::new),
      sorted(ConcurrentSkipListMap.class, ConcurrentSkipListMap::new),
      with(EnumSet.class, ENUM_TYPE, type -> EnumSet.noneOf((Class) type)),
      with(EnumMap.class, ENUM_TYPE, type -> new EnumMap<>((Class) type)),
      bounded(LinkedBlockingQueue.class, LinkedBlockingQueue::new),
      bounded(LinkedBlockingDeque.class, LinkedBlockingDeque::new),
      bounded(
          ArrayBlockingQueue.class,
          capacity -> new ArrayBlockingQueue<>(Math.min(capacity, MAX_ARRAY_CAPACITY))),
      sorted(PriorityBlockingQueue.class, order -> new PriorityBlockingQueue<>(1, order)),
      plain(LinkedTransferQueue::new, false),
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
    LIST_OF.register(types, List.of(), List.of(1));
    SMALL_LIST.register(types, Collections.emptyList(), Collections.singletonList(1));
    AS_LIST.register(types, Arrays.asList(1, 2));
    SET_OF.register(types, Set.of(), Set.of(1));
    MAP_OF.register(types, Map.of(), Map.of(1, 1));
    SMALL_SET.register(types, Collections.emptySet(), Collections.singleton(1));
    SMALL_MAP.register(types, Collections.emptyMap(), Collections.singletonMap(1, 1));
    return types;
  }

  private void register(Map<Class<?>, ContainerType> types, Object... samples) {
    List.of(samples).forEach(sample -> types.put(sample.getClass(), this));
  }

  @SuppressWarnings("ReferenceEquality")
  public static @Nullable ContainerType of(Object object) {
    ContainerType type =
        BY_CLASS.get(object instanceof EnumSet ? EnumSet.class : object.getClass());
    if (type == null) {
      return KotlinTypes.container(object.getClass());
    } else if (type.shape.equals(LIST_OF.shape)) {
      // The results of List.of and Stream.toList differ only in this.
      List<?> list = (List<?>) object;
      return !hasNull(list) && List.copyOf(list) == list ? NULL_HOSTILE_LIST : type;
    }
    return object instanceof ArrayBlockingQueue queue
            && (SerialProbe.isFair(queue)
                || queue.remainingCapacity() + queue.size() > MAX_ARRAY_CAPACITY)
        ? null
        : type;
  }

  /** {@code contains(null)} would throw for some lists. */
  private static boolean hasNull(List<?> list) {
    for (int at = 0; at < list.size(); at++) {
      if (list.get(at) == null) {
        return true;
      }
    }
    return false;
  }

  static boolean hasSubtypeOf(Class<?> type) {
    return BY_CLASS.keySet().stream().anyMatch(type::isAssignableFrom);
  }

  /** Whether nothing can change the content of a container. A list from {@code Arrays.asList} has only a fixed size. */
  boolean isImmutable() {
    return freeze != null && !shape.equals(AS_LIST.shape);
  }

  /** The class and ordering of a collection as a text that is the same in every JVM; null for any other value. */
  static @Nullable String describe(@Nullable Object value) {
    ContainerType type = value == null ? null : of(value);
    return value == null || type == null
        ? null
        : type.describeWith(type.shape.fields().isEmpty() ? null : parameter(value));
  }

  String describeWith(@Nullable Object parameter) {
    Object setting = parameter instanceof Comparator
        ? parameter.getClass().getName().replaceFirst("\\$\\$Lambda.*", "")
        : parameter;
    return shape.type().current() + (setting == null || setting.equals(false) ? "" : " " + setting);
  }

  /** The name that identifies a stored type; unlike that of its shape, it distinguishes the immutable lists. */
  public static String name(Shape stored) {
    List<String> variant = stored.type().former();
    return variant.isEmpty() ? stored.type().current() : variant.get(0);
  }

  /** The type with a {@link #name}. One of Kotlin has only its shape, because its class is the application's. */
  public static @Nullable ContainerType named(String name) {
    Shape kotlin = KotlinTypes.shape(name);
    return kotlin != null
        ? plainAs(kotlin)
        : Stream.concat(ALL.stream(), Stream.of(NULL_HOSTILE_LIST, SMALL_LIST))
            .filter(type -> name(type.shape).equals(name))
            .findFirst()
            .orElse(null);
  }

  private static ContainerType plainAs(Shape shape) {
    ContainerType plain = requireNonNull(choose(shape.kind(), "", Object.class));
    return new ContainerType(shape, plain.type, false, plain.create, null);
  }

  /** As {@link #choose(NodeKind, String, Class)}, and distinguishes the immutable lists. */
  static @Nullable ContainerType choose(Shape stored, Class<?> declared) {
    ContainerType type = choose(stored.kind(), stored.type().current(), declared);
    if (type == null || !type.shape.equals(LIST_OF.shape)) {
      return type;
    }
    return stored.equals(NULL_HOSTILE_LIST.shape)
        ? NULL_HOSTILE_LIST
        : stored.equals(SMALL_LIST.shape) ? SMALL_LIST : type;
  }

  /** The stored type if the declared one accepts it, or else a default. */
  public static @Nullable ContainerType choose(NodeKind kind, String stored, Class<?> declared) {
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
    } else if (container instanceof PriorityBlockingQueue queue) {
      return queue.comparator();
    } else if (container instanceof BlockingQueue queue) {
      return capacityOf(queue);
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

  /** Repeats the reading if another thread has used the queue in between. */
  private static int capacityOf(BlockingQueue<?> queue) {
    while (true) {
      int size = queue.size();
      int remaining = queue.remainingCapacity();
      if (size == queue.size() && remaining == queue.remainingCapacity()) {
        return size + remaining;
      }
    }
  }

  /**
   * The elements, or keys and values in turn. Uses {@code forEach}, which holds the lock of a synchronized collection and detects
   * concurrent changes of others.
   */
  static List<@Nullable Object> elements(Object container) {
    List<@Nullable Object> elements = new ArrayList<>(1 + size(container));
    if (container instanceof Map<?, ?> map) {
      map.forEach((key, value) -> {
        elements.add(key);
        elements.add(value);
      });
    } else {
      ((Collection<?>) container).forEach(elements::add);
    }
    return elements;
  }

  /** The number of {@link #elements}. */
  static int size(Object container) {
    return container instanceof Map map ? 2 * map.size() : ((Collection) container).size();
  }

  private static boolean hasAccessOrder(LinkedHashMap<?, ?> map) {
    Map<Integer, Integer> probe = (Map) map.clone();
    probe.clear();
    Stream.of(1, 2, 1).forEach(key -> probe.put(key, key));
    return probe.keySet().iterator().next() == 2;
  }

  /** Replaces the content of a container; false if it has dropped elements as duplicates. */
  public static boolean fill(Object container, List<@Nullable Object> elements) {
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

  /** An operator or a migration may have added a null. */
  private static List<?> nullHostile(List<?> list) {
    return list.contains(null) ? list.stream().toList() : List.copyOf(list);
  }

  private static List<?> singletonList(List<?> list) {
    return switch (list.size()) {
      case 0 -> Collections.emptyList();
      case 1 -> Collections.singletonList(list.get(0));
      default -> list.stream().toList();
    };
  }

  /** Stored as {@code List.of} with a second name, so that a reader which lacks the variant still creates an immutable list. */
  private static ContainerType listVariant(String name, UnaryOperator<List<?>> freeze) {
    Shape shape =
        new Shape(NodeKind.LIST, new Name("List.of", List.of(name), false), List.of(), List.of());
    return new ContainerType(
        shape, List.class, false, none -> new ArrayList<>(), list -> freeze.apply((List<?>) list));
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

  private static ContainerType sorted(
      Class<?> type, Function<@Nullable Comparator, Object> create) {
    return with(type, COMPARATOR, order -> create.apply((Comparator) order));
  }

  private static ContainerType bounded(Class<?> type, Function<Integer, Object> create) {
    return with(type, CAPACITY, max -> create.apply(max == null ? Integer.MAX_VALUE : (int) max));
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
