package io.supervised.cdi.repetition;

import io.supervised.cdi.hazard.ObjectKinds;
import io.supervised.engine.codec.reflect.ObjectPath;
import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers chosen parts of some objects, to find or undo their changes later. It covers arrays, the JDK's containers and
 * the application's own objects, but no bean. Not thread-safe.
 */
public final class ObjectSnapshot {

  /** Chooses the parts. A source is what {@link #add} was given, or what {@link #sourceWithin} has made of that. */
  public interface Selection {

    /** Whether the fields of a class belong to the application. */
    boolean isOwn(Class<?> type);

    /** Whether to look into an object that is not consumed. */
    default boolean enters(Object source, Object object) {
      Class<?> type = object.getClass();
      return isOwn(type) || type.isRecord() || type.isArray() || type.getClassLoader() == null;
    }

    /** Whether the default of {@link #sourceWithin} follows a field of the application. */
    default boolean follows(Field field) {
      return true;
    }

    /** The source of the value of a field, or of the elements if the field is null; null to leave them out. */
    default @Nullable Object sourceWithin(Object source, Object object, @Nullable Field field) {
      // The record of a library counts as a container.
      return field == null || !isOwn(object.getClass()) ? source : follows(field) ? field : null;
    }

    /** Another source with which to visit the same object; null if there is none. */
    default @Nullable Object furtherSource(Object source, Object object) {
      return null;
    }

    /** Whether what a function or an inner class has captured counts as shared. */
    default boolean sharesCaptured(Object source, Object object) {
      return true;
    }

    /** Whether to remember a field of an object, or its content if the field is null. */
    boolean remembers(Object source, Object object, @Nullable Field field);

    /** Whether to remember only the order of a map's entries. */
    default boolean remembersOrder(Object source, Object object) {
      return false;
    }

    /** Whether an object is a cursor that will have been advanced. */
    boolean isConsumed(Object source, Object object);

    /** A value that changes with an object of a library; null if there is none. */
    default @Nullable Object formOf(Object object) {
      return null;
    }
  }

  /**
   * An object on its way.
   *
   * @param shared whether it is thread-safe or captured by a function, or lies within such an object
   * @param container the outermost one around it, or null
   */
  record Place(
      Object object,
      Object source,
      boolean shared,
      @Nullable Object container) {

    Object outermost() {
      return container == null ? object : container;
    }
  }

  /** One remembered field, or the content if that is null. {@code reset} is null if it can only be compared. */
  record Part(
      Place place,
      @Nullable Field field,
      BooleanSupplier changed,
      @Nullable Runnable reset) {}

  private final Selection selection;
  private final Map<Object, Set<Object>> seen = new HashMap<>();
  private final Deque<Place> next = new ArrayDeque<>();

  /** Containers come before their elements. */
  final List<Part> parts = new ArrayList<>();

  /** The cursors and shared queues, each with whether it has lost an element. */
  final List<Part> inputs = new ArrayList<>();

  public ObjectSnapshot(Selection selection) {
    this.selection = selection;
  }

  /** Remembers the chosen parts within an object. */
  public ObjectSnapshot add(Object source, @Nullable Object root) {
    reach(root, source, false, null);
    return visitReached();
  }

  /** Remembers some fields of a bean, and the chosen parts within them. */
  ObjectSnapshot addFields(Object bean, List<Field> fields) {
    fields.forEach(field -> visit(new Place(bean, bean.getClass(), false, null), field));
    return visitReached();
  }

  private ObjectSnapshot visitReached() {
    while (!next.isEmpty()) {
      visit(next.pop());
    }
    return this;
  }

  public boolean contains(Object object) {
    return seen.values().stream().anyMatch(objects -> objects.contains(object));
  }

  /** Elements come first, because their hash codes may depend on their fields. */
  List<Part> changedParts() {
    List<Part> changed = new ArrayList<>(parts);
    changed.removeIf(part -> !part.changed().getAsBoolean());
    Collections.reverse(changed);
    return changed;
  }

  /** Whether a part is a hash table that has kept its keys, but has filed one under a hash code that has since been reset. */
  static boolean missesOwnKey(Part part) {
    Object table = part.place().object();
    Set<?> keys = table instanceof HashMap<?, ?> map
        ? map.keySet()
        : table instanceof HashSet<?> set ? set : Set.of();
    return part.field() == null
        && !part.place().shared()
        && !keys.containsAll(new ArrayList<>(keys));
  }

  /** The objects that have changed. A container stands for all that lies within it. */
  public List<Object> changedObjects() {
    Set<Object> listed = Collections.newSetFromMap(new IdentityHashMap<>());
    return Stream.concat(inputs.stream(), parts.stream())
        .filter(part -> part.changed().getAsBoolean())
        .map(part -> part.place().outermost())
        .filter(listed::add)
        .toList();
  }

  private void reach(
      @Nullable Object value, @Nullable Object source, boolean shared, @Nullable Object container) {
    if (value != null
        && source != null
        && !ObjectKinds.isValue(value.getClass())
        && seen.computeIfAbsent(source, first -> Collections.newSetFromMap(new IdentityHashMap<>()))
            .add(value)) {
      next.add(new Place(value, source, shared, container));
    }
  }

  private void visit(Place reached) {
    Object object = reached.object();
    Class<?> type = object.getClass();
    Object source = reached.source();
    if (selection.isConsumed(source, object)) {
      inputs.add(new Part(reached, null, () -> true, null));
    } else if (!selection.enters(source, object)) {
      rememberForm(reached);
    } else if (!ObjectKinds.isManaged(type)) {
      reach(object, selection.furtherSource(source, object), reached.shared(), reached.container());
      Place place = ObjectKinds.isThreadSafe(type)
          ? new Place(object, source, true, reached.container())
          : reached;
      visitContent(place);
      ObjectKinds.fieldsOf(type).forEach(field -> visit(place, field));
    }
  }

  private void visitContent(Place place) {
    Object object = place.object();
    Object ofElements = selection.sourceWithin(place.source(), object, null);
    boolean content = selection.remembers(place.source(), object, null);
    boolean order = !content && selection.remembersOrder(place.source(), object);
    if (ofElements == null && !content && !order) {
      return;
    }
    Object[] elements = elementsOf(object);
    for (Object element : elements) {
      reach(element, ofElements, place.shared(), place.outermost());
    }
    if (content) {
      rememberContent(place, elements);
    } else if (order) {
      parts.add(new Part(
          place,
          null,
          () -> isReordered(elements, elementsOf(object)),
          () -> refill((Map<?, ?>) object, elements)));
    }
  }

  /** Any other change is that of another thread. */
  private static boolean isReordered(Object[] before, Object[] now) {
    return !areSame(before, now)
        && before.length == now.length
        && entriesOf(before).equals(entriesOf(now));
  }

  private static IdentityHashMap<Object, Object> entriesOf(Object[] keysAndValues) {
    IdentityHashMap<Object, Object> entries = new IdentityHashMap<>();
    for (int at = 0; at + 1 < keysAndValues.length; at += 2) {
      entries.put(keysAndValues[at], keysAndValues[at + 1]);
    }
    return entries;
  }

  private void visit(Place place, Field field) {
    Object owner = place.object();
    boolean captures = (owner.getClass().isHidden() || field.isSynthetic())
        && selection.sharesCaptured(place.source(), owner);
    Object value = ObjectPath.valueOf(field, owner);
    reach(
        value,
        selection.sourceWithin(place.source(), owner, field),
        captures || place.shared(),
        place.container());
    if (!Modifier.isFinal(field.getModifiers())
        && selection.remembers(place.source(), owner, field)) {
      parts.add(new Part(
          place, field, () -> !isSame(value, ObjectPath.valueOf(field, owner)), () -> {
            try {
              field.set(owner, value);
            } catch (IllegalAccessException impossible) {
              throw new IllegalStateException(impossible);
            }
          }));
    }
  }

  private static Object[] elementsOf(Object object) {
    return elementsOf(object, Integer.MAX_VALUE);
  }

  /** Returns at least the given number of elements, if there are as many. A map has each key before its value. */
  @SuppressWarnings("NullAway") // the elements can be null
  static Object[] elementsOf(Object object, int limit) {
    List<@Nullable Object> elements = new ArrayList<>(0);
    try {
      if (object instanceof Collection<?> collection) {
        return collection.size() <= limit
            ? collection.toArray()
            : collection.stream().limit(limit).toArray();
      } else if (object instanceof Object[] array) {
        return Arrays.copyOf(array, Math.min(array.length, limit));
      } else if (object instanceof Map<?, ?> map && map.size() <= limit) {
        map.forEach((key, value) -> Collections.addAll(elements, key, value));
      } else if (object instanceof Map<?, ?> map) {
        map.entrySet().stream()
            .limit(limit)
            .forEach(entry -> Collections.addAll(elements, entry.getKey(), entry.getValue()));
      } else if (object instanceof CompletableFuture<?> future) {
        elements.add(future.isCompletedExceptionally() ? null : future.getNow(null));
      } else if (object instanceof Reference<?> reference) {
        elements.add(reference.get());
      } else if (object instanceof Map.Entry<?, ?> entry) {
        Collections.addAll(elements, entry.getKey(), entry.getValue());
      } else if (object instanceof Optional<?> optional) {
        elements.add(optional.orElse(null));
      } else if (object instanceof AtomicReference<?> reference) {
        elements.add(reference.get());
      }
      return elements.toArray();
    } catch (RuntimeException changedOrDetached) {
      return new Object[] {new Unread()};
    }
  }

  /** Stands for the elements of a container that another thread is changing, or that cannot load them. */
  private static final class Unread {}

  @SuppressWarnings({"JavaUtilDate", "JdkObsolete", "unchecked"
  }) // an object gets back only what it has had
  private void rememberContent(Place place, Object[] elements) {
    Object object = place.object();
    String type = object.getClass().getName();
    Consumer<@Nullable Runnable> byElements = reset ->
        parts.add(new Part(place, null, () -> !areSame(elements, elementsOf(object)), reset));
    if (type.startsWith("java.util.ImmutableCollections")
        || type.startsWith("java.util.Collections$Unmodifiable")
        || object instanceof CompletableFuture) {
      return;
    } else if (object instanceof AtomicReference
        || (elements.length == 1 && elements[0] instanceof Unread)) {
      byElements.accept(null);
    } else if (object instanceof Collection<?> collection) {
      byElements.accept(() -> refill((Collection<Object>) collection, Arrays.asList(elements)));
      if (object instanceof Queue && place.shared()) {
        inputs.add(new Part(place, null, () -> collection.size() < elements.length, null));
      }
    } else if (object instanceof Map<?, ?> map) {
      byElements.accept(() -> refill(map, elements));
    } else if (object instanceof Map.Entry<?, ?> entry) {
      byElements.accept(() -> ((Map.Entry<?, Object>) entry).setValue(elements[1]));
    } else if (object instanceof Object[] array) {
      byElements.accept(() -> System.arraycopy(elements, 0, array, 0, array.length));
    } else if (object.getClass().isArray()) {
      int length = Array.getLength(object);
      Object copy = Array.newInstance(object.getClass().getComponentType(), length);
      System.arraycopy(object, 0, copy, 0, length);
      parts.add(new Part(
          place,
          null,
          () -> !Objects.deepEquals(copy, object),
          () -> System.arraycopy(copy, 0, object, 0, length)));
    } else if (object instanceof Calendar calendar) {
      remember(place, calendar::getTimeInMillis, calendar::setTimeInMillis);
    } else if (object instanceof Date date) {
      remember(place, date::getTime, date::setTime);
    } else if (object instanceof BitSet bits) {
      remember(place, bits::clone, before -> {
        bits.clear();
        bits.or((BitSet) before);
      });
    } else if (object instanceof StringBuilder text) {
      remember(place, text::toString, (String before) -> text.replace(0, text.length(), before));
    } else if (object instanceof StringWriter writer) {
      remember(place, writer::toString, (String before) -> {
        writer.getBuffer().setLength(0);
        writer.write(before);
      });
    } else if (object instanceof ByteArrayOutputStream bytes) {
      byte[] before = bytes.toByteArray();
      parts.add(new Part(place, null, () -> !Arrays.equals(before, bytes.toByteArray()), () -> {
        bytes.reset();
        bytes.writeBytes(before);
      }));
    } else if (object instanceof Buffer buffer) {
      remember(place, () -> buffer.position(), (Integer before) -> buffer.position(before));
    } else if (object instanceof StringJoiner
        || object instanceof StringBuffer
        || object.getClass().getPackage() == AtomicReference.class.getPackage()) {
      this.<String>remember(place, object::toString, null);
    }
  }

  private void rememberForm(Place place) {
    Object form = selection.formOf(place.object());
    if (form != null) {
      parts.add(new Part(place, null, () -> !form.equals(selection.formOf(place.object())), null));
    }
  }

  private <V> void remember(Place place, Supplier<V> value, @Nullable Consumer<V> setter) {
    V before = value.get();
    parts.add(new Part(
        place,
        null,
        () -> !before.equals(value.get()),
        setter == null ? null : () -> setter.accept(before)));
  }

  @SuppressWarnings("unchecked") // the map gets back only what it has had
  private static void refill(Map<?, ?> map, Object[] keysAndValues) {
    map.clear();
    for (int at = 0; at < keysAndValues.length; at += 2) {
      ((Map<Object, Object>) map).put(keysAndValues[at], keysAndValues[at + 1]);
    }
  }

  private static <E> void refill(Collection<E> collection, List<E> content) {
    if (collection instanceof List<E> list && list.size() == content.size()) {
      Collections.copy(list, content); // its size may be fixed
    } else {
      collection.addAll(content); // a view of a map throws before it loses anything
      collection.clear();
      collection.addAll(content);
    }
  }

  static boolean areSame(@Nullable Object[] before, @Nullable Object[] now) {
    return before.length == now.length
        && IntStream.range(0, now.length).allMatch(at -> isSame(before[at], now[at]));
  }

  private static boolean isSame(@Nullable Object before, @Nullable Object now) {
    return before == now
        || (before != null
            && (ObjectKinds.isValue(before.getClass()) || before instanceof Map.Entry)
            && before.equals(now));
  }
}
