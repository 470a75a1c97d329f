package io.supervised.cdi.values;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** A random object graph of the first release of some {@link GeneratedClasses}, with shared objects and cycles. */
@SuppressWarnings({"JdkObsolete", "JavaUtilDate"})
final class GeneratedGraph {

  private static final String PLAN =
      "Standard subscription, billed monthly in advance, cancellable";

  /** The ids of the messages with which this graph may be refused. */
  final Set<String> refusals = new HashSet<>();

  final Object root;

  private final Random random;
  private final String prefix;
  private final ClassLoader loader;

  /** Complete objects, and mutable ones that are still being filled. */
  private final List<Object> shareable = new ArrayList<>();

  private final List<List<Object>> mutableLists = new ArrayList<>();
  private long ids;

  /** With {@code lines}, the graph has so many records that repeat one string. */
  GeneratedGraph(int schema, long seed, ClassLoader loader, int lines)
      throws ReflectiveOperationException {
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.prefix = "generated.s" + schema + ".";
    this.loader = loader;
    List<Object> parts = new ArrayList<>(lines > 0 ? List.of() : List.of(object(3), object(3)));
    for (int line = 0; line < lines; line++) {
      parts.add(create("Line", PLAN, line + 1));
    }
    switch (lines > 0 ? -1 : random.nextInt(12)) {
      case 0 -> closeCycle(parts);
      case 1 -> replaceByRecordCycle(parts);
      case 2 -> addView(parts);
      case 3 -> addSerialForm(parts);
      case 4 -> addChain(parts);
      default -> {}
    }
    root = parts;
  }

  /** Refers from inside an object back to it, which may be a record. */
  private void closeCycle(List<Object> parts) throws ReflectiveOperationException {
    mutableLists.clear();
    Object enclosing = random.nextBoolean() ? object(3) : List.of(list(1));
    parts.add(enclosing);
    mutableLists.forEach(list -> list.add(enclosing));
    refusals.addAll(Set.of("SUPV04002", "SUPV00341", "SUPV00330", "SUPV00339"));
  }

  /** Without plain classes, so that Java serialization would accept the graph and restore the reference as null. */
  private void replaceByRecordCycle(List<Object> parts) throws ReflectiveOperationException {
    List<Object> members = new ArrayList<>(List.of(leaf()));
    parts.clear();
    parts.add(create("Group", members));
    members.add(create("Group", new ArrayList<>(parts)));
    refusals.add("SUPV04002");
  }

  private void addView(List<Object> parts) {
    TreeMap<Object, Object> map = new TreeMap<>(Map.of("a", 1));
    Collections.addAll(parts, map, pick(map.keySet(), map.values(), map.descendingMap()));
    refusals.add("SUPV04003");
  }

  private void addSerialForm(List<Object> parts) throws ReflectiveOperationException {
    Object opaque = create("Opaque");
    set(opaque.getClass().getDeclaredField("content"), opaque, any(2));
    parts.add(opaque);
    refusals.addAll(
        Set.of("SUPV04001", "SUPV04002", "SUPV00330", "SUPV00334", "SUPV00339", "SUPV00341"));
  }

  private void addChain(List<Object> parts) throws ReflectiveOperationException {
    Object next = leaf();
    for (int length = 300 + random.nextInt(1000); length > 0; length--) {
      next = cell(next);
    }
    parts.add(next);
  }

  private Object any(int depth) throws ReflectiveOperationException {
    if (!shareable.isEmpty() && random.nextInt(6) == 0) {
      return shareable.get(random.nextInt(shareable.size()));
    }
    return switch (depth <= 0 ? 0 : random.nextInt(9)) {
      case 1, 2, 3 -> object(depth - 1);
      case 4 -> list(depth - 1);
      case 5 -> set(depth - 1);
      case 6 -> map(depth - 1);
      case 7 -> Optional.of(any(depth - 1));
      default -> leaf();
    };
  }

  private Object leaf() {
    long number = random.nextLong() >> random.nextInt(64);
    return pick(
        (int) number,
        number,
        (short) number,
        (byte) number,
        (char) number,
        number / 7f,
        number / 7d,
        -0.0,
        Double.NaN,
        number % 2 == 0,
        "t" + (char) number,
        "" + number,
        PLAN,
        "@type",
        BigDecimal.valueOf(number, random.nextInt(4)),
        BigInteger.valueOf(number).pow(2),
        new UUID(number, 1),
        Instant.ofEpochMilli(number),
        LocalDate.ofEpochDay(number % 100_000),
        new Date(number >> 20),
        new Timestamp(number >> 20),
        java.time.DayOfWeek.MONDAY,
        new byte[] {(byte) number},
        new AtomicLong(number));
  }

  private Object object(int depth) throws ReflectiveOperationException {
    Class<?> type = loader.loadClass(prefix + "T" + random.nextInt(GeneratedClasses.COUNT));
    if (type.isRecord()) {
      List<Object> components = new ArrayList<>();
      for (RecordComponent component : type.getRecordComponents()) {
        components.add(
            component.getName().equals("id") ? ++ids : value(component.getGenericType(), depth));
      }
      return share(create(type.getSimpleName(), components.toArray()));
    }
    Object object = create(type.getSimpleName(), 0);
    List<Field> fields = GraphComparison.fields(type);
    set(
        fields.stream()
            .filter(field -> field.getName().equals("id"))
            .findFirst()
            .orElseThrow(),
        object,
        ++ids);
    // Hash tables have no order, so a cycle may be entered at a record, wherever it was closed.
    boolean early = random.nextInt(8) == 0;
    if (early) {
      share(object);
      refusals.addAll(Set.of("SUPV04002", "SUPV00341", "SUPV00330", "SUPV00339"));
    }
    for (Field field : fields) {
      if (!field.getName().equals("id") && !Modifier.isTransient(field.getModifiers())) {
        set(field, object, value(field.getGenericType(), depth));
      }
    }
    return early ? object : share(object);
  }

  private Object value(Type declared, int depth) throws ReflectiveOperationException {
    if (!(declared instanceof Class<?> plain && plain.isPrimitive()) && random.nextInt(10) == 0) {
      return null;
    }
    return switch (declared.getTypeName().replaceAll("[a-z0-9]+\\.", "")) {
      case "int" -> random.nextInt();
      case "long", "Long" -> random.nextLong();
      case "double" -> random.nextDouble();
      case "char" -> (char) random.nextInt();
      case "boolean" -> random.nextBoolean();
      case "String" -> pick(PLAN, "s" + random.nextInt());
      case "BigDecimal" -> BigDecimal.valueOf(random.nextInt(100) * 10L, 2);
      case "Instant" -> Instant.ofEpochSecond(random.nextInt(), 5);
      case "List<Object>" -> list(depth - 1);
      case "Set<Object>" -> set(depth - 1);
      case "Map<Object, Object>" -> map(depth - 1);
      case "Optional<Object>" -> Optional.of(any(depth - 1));
      case "Object[]" -> share(elements(depth - 1).toArray());
      case "long[]" -> share(random.longs(3).toArray());
      case "Cell<Long>" -> cell(random.nextLong() % 100);
      case "Cell<Object>" -> cell(any(depth - 1));
      default -> any(depth);
    };
  }

  private List<Object> elements(int depth) throws ReflectiveOperationException {
    List<Object> elements = new ArrayList<>();
    for (int count = random.nextInt(4); count > 0; count--) {
      elements.add(any(depth));
    }
    return elements;
  }

  @SuppressWarnings("ReferenceEquality")
  private Object list(int depth) throws ReflectiveOperationException {
    List<Object> list = elements(depth);
    Object chosen = pick(
        list,
        list,
        new LinkedList<>(list),
        List.copyOf(list),
        list.stream().toList(),
        Collections.unmodifiableList(list),
        new CopyOnWriteArrayList<>(list));
    if (chosen == list) {
      mutableLists.add(list);
    }
    return share(chosen);
  }

  /** Keys have an id or are texts and numbers, by which the comparison pairs them. */
  private Set<Object> keys(int depth) throws ReflectiveOperationException {
    Set<Object> keys = new LinkedHashSet<>();
    for (int count = random.nextInt(4); count > 0; count--) {
      keys.add(
          depth > 0 && random.nextBoolean()
              ? object(depth - 1)
              : pick("k" + ++ids, "" + ++ids, (int) ++ids, ++ids));
    }
    return keys;
  }

  private Object set(int depth) throws ReflectiveOperationException {
    Set<Object> keys = keys(depth);
    TreeSet<Object> sorted = new TreeSet<>(Collections.reverseOrder());
    random.ints(3).forEach(sorted::add);
    return share(pick(
        keys, new HashSet<>(keys), Set.copyOf(keys), Collections.synchronizedSet(keys), sorted));
  }

  private Object map(int depth) throws ReflectiveOperationException {
    Map<Object, Object> map = new LinkedHashMap<>();
    for (Object key : keys(depth)) {
      map.put(key, any(depth));
    }
    return share(pick(
        map,
        new HashMap<>(map),
        Map.copyOf(map),
        new ConcurrentHashMap<>(map),
        Collections.unmodifiableMap(map)));
  }

  private Object cell(Object value) throws ReflectiveOperationException {
    Object cell = create("Cell");
    set(cell.getClass().getDeclaredField("value"), cell, value);
    return cell;
  }

  private Object create(String type, Object... arguments) throws ReflectiveOperationException {
    Constructor<?> constructor = Stream.of(
            loader.loadClass(prefix + type).getDeclaredConstructors())
        .filter(each -> each.getParameterCount() == arguments.length)
        .findFirst()
        .orElseThrow();
    constructor.setAccessible(true);
    return constructor.newInstance(arguments);
  }

  private static void set(Field field, Object object, Object value) throws IllegalAccessException {
    field.setAccessible(true);
    field.set(object, value);
  }

  private Object share(Object object) {
    shareable.add(object);
    return object;
  }

  private Object pick(Object... options) {
    return options[random.nextInt(options.length)];
  }
}
