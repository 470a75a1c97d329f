package io.supervised.workflow;

import io.supervised.Child;
import io.supervised.Supervisor;
import io.supervised.spi.Failures;
import io.supervised.spi.ValueCodec;
import jakarta.inject.Inject;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the application's values for the journal: a scalar stays as it is, and anything else becomes bytes. So no
 * code can change a recorded value, and a journal can be opened without the classes of its values. Thread-safe.
 */
record Values(ValueCodec codec, Failures failures) {

  private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
    @Override
    protected List<Field> computeValue(Class<?> type) {
      try {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .flatMap(each -> Stream.of(each.getDeclaredFields()))
            .filter(field -> field.getDeclaringClass().getClassLoader() != null
                || Modifier.isPublic(field.getModifiers()))
            .filter(Values::isData)
            .toList();
      } catch (LinkageError optionalLibrary) {
        return List.of(); // such a class is a service, and no value
      }
    }
  };

  private static final Set<Class<?>> SCALARS =
      Set.of(String.class, Boolean.class, Integer.class, Long.class, UUID.class);

  static Values of(Supervisor supervisor, Class<?> workflow) {
    return new Values(supervisor.codec(workflow), supervisor.failures());
  }

  /** Encodes a value that replays will see, so that all of them iterate it in the same order. */
  @Nullable
  Object store(@Nullable Object value) {
    Object stored = encode(value);
    if (value == null || !(stored instanceof byte[] encoded)) {
      return stored;
    }
    Set<Object> originals = allPartsOf(value);
    if (originals.stream().noneMatch(IterationOrder::varies)) {
      return encoded;
    }
    byte[] ordered = inFixedOrder(encoded, originals);
    // The deployment refuses a loop with steps over a table whose owner keeps it shuffled.
    allPartsOf(codec.decode(ordered)).stream()
        .filter(IterationOrder::varies)
        .forEach(table -> IterationOrder.keyWithoutHashCode(table).ifPresent(key -> {
          throw Messages.unstableOrder(table.getClass(), key.getClass());
        }));
    return ordered;
  }

  private byte[] inFixedOrder(byte[] encoded, Set<Object> originals) {
    try {
      Object fixed = new IterationOrder(originals).fix(codec.decode(encoded));
      // A part that is left may be a second reference to a table that was replaced.
      return allPartsOf(fixed).stream().anyMatch(IterationOrder::varies)
          ? encoded
          : codec.encode(fixed);
    } catch (ReflectiveOperationException | RuntimeException | StackOverflowError refused) {
      return encoded; // the caller checks its tables
    }
  }

  static boolean isScalar(@Nullable Object value) {
    return value == null || SCALARS.contains(value.getClass());
  }

  /** The value and all that it contains, by identity. */
  static Set<Object> allPartsOf(Object value) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Deque<Object> open = new ArrayDeque<>(List.of(value)); !open.isEmpty(); ) {
      Object part = open.remove();
      if (seen.add(part)) {
        open.addAll(partsOf(part));
      }
    }
    return seen;
  }

  /** What a value contains directly, except for null. */
  static List<Object> partsOf(Object value) {
    // A reference to a child would lead into the node.
    boolean opaque =
        value instanceof Child || value instanceof Enum || value.getClass().isSynthetic();
    return elementsOf(value).orElseGet(() -> opaque ? List.of() : fieldValuesOf(value));
  }

  /** The elements of a container, except for null; empty for any other value. */
  static Optional<List<Object>> elementsOf(Object value) {
    List<Object> elements = new ArrayList<>();
    switch (value) {
      case Map<?, ?> map -> {
        elements.addAll(map.keySet());
        elements.addAll(map.values());
      }
      case Collection<?> collection -> elements.addAll(collection);
      case Object[] array -> Collections.addAll(elements, array);
      case Optional<?> optional -> optional.ifPresent(elements::add);
      default -> {
        return Optional.empty();
      }
    }
    elements.removeIf(Objects::isNull);
    return Optional.of(elements);
  }

  static boolean isInjected(Field field) {
    return field.isAnnotationPresent(Inject.class);
  }

  static boolean isData(Field field) {
    return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
        && field.trySetAccessible();
  }

  /** The data fields that no class of the JDK declares. */
  static List<Field> fieldsOf(Class<?> type) {
    return FIELDS.get(type);
  }

  /** Reads one of those fields. */
  static @Nullable Object valueOf(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** The values of those fields, except for null. */
  static List<Object> fieldValuesOf(Object owner) {
    return fieldsOf(owner.getClass()).stream()
        .flatMap(field -> Stream.ofNullable(valueOf(field, owner)))
        .toList();
  }

  /** The stored form, for comparisons; empty for null, and for a value that cannot be stored. */
  Optional<Object> formOf(@Nullable Object value) {
    try {
      Object stored = encode(value);
      return Optional.ofNullable(stored instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : stored);
    } catch (RuntimeException noData) {
      return Optional.empty();
    }
  }

  @Nullable
  Object encode(@Nullable Object value) {
    return value == null || isScalar(value) ? value : codec.encode(value);
  }

  @Nullable
  Object load(@Nullable Object stored) {
    return stored instanceof byte[] encoded ? codec.decode(encoded) : stored;
  }
}
