package io.supervised.cdi.repetition;

import io.supervised.cdi.hazard.ObjectKinds;
import io.supervised.engine.codec.reflect.ObjectPath;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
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

    /** Whether to look into an object that is not consumed. Asked once for each object and source. */
    default boolean enters(Object source, Object object) {
      Class<?> type = object.getClass();
      return isOwn(type) || type.isRecord() || type.isArray() || type.getClassLoader() == null;
    }

    /** Whether other threads may change the instances of a class, and all within them. */
    default boolean isThreadSafe(Class<?> type) {
      return ObjectKinds.isThreadSafe(type);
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

    /** A value that changes with an object whose state is hidden; null if there is none. */
    default @Nullable Object formOf(Object source, Object object) {
      return null;
    }

    /** Without room, the snapshot adds only a fingerprint of a chosen part. */
    default boolean hasRoom(Object source) {
      return true;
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

  /**
   * One remembered field, or the content if that is null.
   *
   * @param reset null if it can only be compared
   */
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

  /** That of the parts for which the selection has had no room. */
  final Fingerprint omitted = new Fingerprint();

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
      Place place = selection.isThreadSafe(type)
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
    Object[] elements = Content.elementsOf(object);
    for (Object element : elements) {
      reach(element, ofElements, place.shared(), place.outermost());
    }
    if (content) {
      rememberContent(place, elements);
    } else if (order) {
      parts.add(new Part(
          place,
          null,
          () -> isReordered(elements, Content.elementsOf(object)),
          () -> Content.refill((Map<?, ?>) object, elements)));
    }
  }

  /** Any other change is that of another thread. */
  private static boolean isReordered(Object[] before, Object[] now) {
    return !Content.areSame(before, now)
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
    if (Modifier.isFinal(field.getModifiers())
        || !selection.remembers(place.source(), owner, field)) {
      return;
    } else if (!selection.hasRoom(place.source())) {
      omitted.addValue(value);
    } else {
      parts.add(new Part(
          place, field, () -> !Content.isSame(value, ObjectPath.valueOf(field, owner)), () -> {
            try {
              field.set(owner, value);
            } catch (IllegalAccessException impossible) {
              throw new IllegalStateException(impossible);
            }
          }));
    }
  }

  private void rememberContent(Place place, Object[] elements) {
    Object object = place.object();
    Content content = Content.of(object, elements);
    if (content == null) {
      return;
    } else if (selection.hasRoom(place.source())) {
      parts.add(new Part(place, null, () -> content.hasChangedIn(object), content.reset()));
    } else {
      omitted.addState(content.state());
    }
    if (object instanceof Queue<?> queue && place.shared() && content.reset() != null) {
      inputs.add(new Part(place, null, () -> queue.size() < elements.length, null));
    }
  }

  private void rememberForm(Place place) {
    Object form = selection.formOf(place.source(), place.object());
    if (form == null) {
      return;
    } else if (selection.hasRoom(place.source())) {
      parts.add(new Part(
          place, null, () -> !form.equals(selection.formOf(place.source(), place.object())), null));
    } else {
      omitted.addState(form);
    }
  }
}
