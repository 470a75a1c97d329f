package io.supervised.engine.codec;

import io.supervised.engine.codec.SerializationFailure.Kind;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.engine.codec.reflect.ObjectPath;
import io.supervised.engine.codec.reflect.SignatureClosure;
import io.supervised.engine.codec.tagged.BoundedOutput;
import io.supervised.engine.codec.tagged.TaggedWriter;
import java.io.ByteArrayInputStream;
import java.io.Externalizable;
import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what Java serialization writes without an error but cannot restore: a reference back to an object that is created after its
 * content, the fields of a superclass that is not serializable, and a graph that is too deep to read. Used for one stream.
 */
final class SerialCheck {

  /** A reference takes up to three levels of a stream, so a shallower graph is within {@link StreamFilter#MAX_DEPTH}. */
  private static final int SAFE_DEPTH = StreamFilter.MAX_DEPTH / 3;

  private static final int MAX_COMPARED_LEVELS = 4;

  private final CodecContext context;
  private final SerializationFailure firstFailure;
  private final List<Object> withPlainSuperclass = new ArrayList<>();
  private final IdentityHashMap<Object, Boolean> complete = new IdentityHashMap<>(2);
  private final IdentityHashMap<Object, @Nullable Object[]> replaced = new IdentityHashMap<>(2);
  private List<Object> preamble = List.of();
  private boolean hasForeignClass;
  private int written;
  private boolean hasReplaced;
  private int deepest;

  SerialCheck(CodecContext context, SerializationFailure firstFailure) {
    this.context = context;
    this.firstFailure = firstFailure;
  }

  /** Records an object that is written to the stream. */
  void written(Object object) {
    written++;
    Class<?> type = object.getClass();
    hasForeignClass |= !type.isArray() && !JdkTypes.isAllowed(type);
    hasReplaced |= isCreatedLast(object) || type.getName().equals("java.util.CollSer");
    if (object instanceof Serializable
        && !(object instanceof Externalizable)
        && !plainSuperclasses(type).isEmpty()) {
      withPlainSuperclass.add(object);
    }
  }

  /** Records an object that is created from these parts, after they were read. */
  void replaced(Object object, @Nullable Object[] parts) {
    replaced.put(object, parts);
    hasForeignClass = true;
    hasReplaced = true;
  }

  /** Records the objects that precede the values in the stream. */
  void preamble(List<Object> objects) {
    preamble = objects;
  }

  /** False if the stream has only those classes of the JDK that are known to read what they write. */
  boolean hasForeignClass() {
    return hasForeignClass;
  }

  /** Reports the first fault in the values of the stream to {@code firstFailure}, and throws. */
  @SuppressWarnings("ReferenceEquality")
  void verify(@Nullable Object[] values) throws IOException {
    if (hasReplaced || written > SAFE_DEPTH) {
      for (Object early : preamble) {
        visit(early, 1);
      }
      for (Object value : values) {
        visit(value, 1);
      }
    }
    if (deepest > SAFE_DEPTH) {
      var _ = copy(values);
    }
    if (withPlainSuperclass.isEmpty()) {
      return;
    }
    @Nullable Object[] copies = copy(withPlainSuperclass.toArray());
    for (int at = 0; at < copies.length; at++) {
      Object original = withPlainSuperclass.get(at);
      Object copy = copies[at];
      if (copy != null
          && copy.getClass() == original.getClass()
          && !sameFields(plainSuperclasses(original.getClass()), original, copy, 0)) {
        throw firstFailure.report(
            Kind.INHERITED, original.getClass().getTypeName(), candidate -> candidate == original);
      }
    }
  }

  private @Nullable Object[] copy(@Nullable Object[] values) throws IOException {
    BoundedOutput bytes = new BoundedOutput(Integer.MAX_VALUE);
    try (ValueOutput out = new ValueOutput(bytes, context, firstFailure)) {
      out.writeAll(values, !preamble.isEmpty());
    }
    return read(bytes.toByteArray(), values.length);
  }

  /** Reads so many values as another member would, and reports its refusal to {@code firstFailure}. */
  @Nullable
  Object[] read(byte[] stream, int values) throws IOException {
    StreamFilter filter = new StreamFilter(context.writable(), stream.length);
    @Nullable Object[] copies = new Object[values];
    Exception failure = null;
    try (ValueInput in = new ValueInput(new ByteArrayInputStream(stream), context, filter)) {
      for (int at = 0; at < copies.length; at++) {
        copies[at] = in.readValue();
      }
    } catch (IOException | ClassNotFoundException unreadable) {
      failure = unreadable;
    }
    String refused = filter.refused();
    if (refused != null) {
      throw firstFailure.report(
          Kind.NOT_ALLOWED,
          refused,
          candidate -> candidate.getClass().getTypeName().equals(refused));
    } else if (filter.isTooDeep()) {
      throw firstFailure.report(Kind.TOO_DEEP, filter.latest(), candidate -> false);
    } else if (failure == null) {
      return copies;
    }
    throw failure.getCause() instanceof RecordCheck.ChangedComponentException changed
        ? firstFailure.report(
            Kind.ALTERED, changed.type().getTypeName(), changed.type()::isInstance)
        : new IOException("it cannot be read back: " + failure, failure);
  }

  /** Follows references in the order of the stream. */
  @SuppressWarnings("ReferenceEquality")
  private void visit(@Nullable Object object, int depth) throws IOException {
    if (object == null
        || TaggedWriter.hasShortForm(object)
        || object instanceof Enum
        || context.references().of(object) != null) {
      return;
    }
    Boolean earlier = complete.putIfAbsent(object, false);
    if (earlier != null) {
      if (!earlier && (isCreatedLast(object) || replaced.containsKey(object))) {
        throw firstFailure.report(
            Kind.CYCLE, object.getClass().getTypeName(), candidate -> candidate == object);
      }
      return;
    }
    deepest = Math.max(deepest, depth);
    @Nullable Object[] substitutes = replaced.get(object);
    for (Object part : substitutes == null ? parts(object) : Arrays.asList(substitutes)) {
      visit(part, depth + 1);
    }
    complete.put(object, true);
  }

  private static boolean isCreatedLast(Object object) {
    return object instanceof Record
        || object instanceof Optional
        || object.getClass().getName().startsWith("java.util.ImmutableCollections$");
  }

  /** The objects to which an object refers, in the order of a stream. */
  static List<@Nullable Object> parts(Object object) {
    List<@Nullable Object> parts = new ArrayList<>();
    if (object instanceof Object[] array) {
      Collections.addAll(parts, array);
    } else if (object instanceof Collection<?> collection) {
      parts.addAll(collection);
    } else if (object instanceof Map<?, ?> map) {
      map.forEach((key, value) -> Collections.addAll(parts, key, value));
    } else if (object instanceof Map.Entry<?, ?> entry) {
      Collections.addAll(parts, entry.getKey(), entry.getValue());
    } else if (object instanceof Optional<?> optional) {
      parts.add(optional.orElse(null));
    } else if (object instanceof AtomicReference<?> reference) {
      parts.add(reference.get());
    }
    List<Class<?>> classes = new ArrayList<>(ClassLayout.hierarchy(object.getClass()));
    Collections.reverse(classes);
    for (Class<?> type : classes) {
      Stream<Field> fields = fields(type).filter(field -> !field.getType().isPrimitive());
      (object instanceof Serializable
              ? fields.sorted(Comparator.comparing(Field::getName))
              : fields)
          .forEach(field -> parts.add(ObjectPath.valueOf(field, object)));
    }
    return parts;
  }

  private static Stream<Field> fields(Class<?> type) {
    return JdkTypes.isJdkClass(type)
        ? Stream.empty()
        : Stream.of(type.getDeclaredFields())
            .filter(SignatureClosure::isSerialized)
            .filter(Field::trySetAccessible);
  }

  private static List<Class<?>> plainSuperclasses(Class<?> type) {
    Class<?> parent = type.getSuperclass();
    return parent == null || JdkTypes.isJdkClass(parent)
        ? List.of()
        : ClassLayout.hierarchy(parent).stream()
            .filter(at -> !Serializable.class.isAssignableFrom(at) && !JdkTypes.isJdkClass(at))
            .toList();
  }

  private static boolean sameFields(List<Class<?>> classes, Object one, Object other, int level) {
    return classes.stream()
        .flatMap(SerialCheck::fields)
        .allMatch(
            field -> same(ObjectPath.valueOf(field, one), ObjectPath.valueOf(field, other), level));
  }

  /** Also compares the content of classes without {@code equals}; below a few levels, the classes alone. */
  private static boolean same(@Nullable Object one, @Nullable Object other, int level) {
    if (Objects.deepEquals(one, other)) {
      return true;
    } else if (one == null
        || other == null
        || one.getClass() != other.getClass()
        || one instanceof Enum) {
      return false;
    } else if (level == MAX_COMPARED_LEVELS
        || one.getClass() == Object.class
        || one instanceof Lock) {
      return true;
    } else if (one instanceof Collection
        || one instanceof Map
        || one instanceof Object[]
        || one instanceof Optional) {
      List<@Nullable Object> these = parts(one);
      List<@Nullable Object> those = parts(other);
      return these.size() == those.size()
          && IntStream.range(0, these.size())
              .allMatch(at -> same(these.get(at), those.get(at), level + 1));
    }
    return (JdkTypes.isJdkClass(one.getClass()) || one.getClass().isArray())
        ? one.toString().equals(other.toString())
        : sameFields(ClassLayout.hierarchy(one.getClass()), one, other, level + 1);
  }
}
