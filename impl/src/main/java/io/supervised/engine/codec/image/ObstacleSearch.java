package io.supervised.engine.codec.image;

import io.supervised.engine.base.stub.ClassCache;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.adapter.Adapter;
import io.supervised.engine.codec.image.ValueImage.Kind;
import io.supervised.engine.codec.image.ValueImage.Obstacle;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.engine.codec.reflect.ObjectPath;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches one object for a part whose change could escape its bytes. It stops at its limit, which the serialization would
 * notice much later. Not thread-safe.
 */
final class ObstacleSearch {

  private static final Set<String> CURSORS = Set.of(
      "java.util.Iterator",
      "java.util.Enumeration",
      "java.util.Spliterator",
      "java.util.stream.BaseStream",
      "java.io.InputStream",
      "java.io.Reader",
      "java.sql.ResultSet");

  private static final ClassCache<Boolean> IS_CURSOR = new ClassCache<>(
      type -> Declarations.typesOf(type).stream().map(Class::getName).anyMatch(CURSORS::contains));

  /** The fields that refer to other objects; empty if the bytes of an object would not show all its fields. */
  private static final ClassCache<Optional<List<Field>>> FIELDS =
      new ClassCache<>(ObstacleSearch::fieldsOf);

  private final Codec codec;
  private final StateSerialization serialization;
  private final int maxObjects;
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Object> open = new ArrayDeque<>();
  private long objects;

  ObstacleSearch(Codec codec, int maxObjects) {
    this.codec = codec;
    this.serialization = new StateSerialization(codec);
    this.maxObjects = maxObjects;
  }

  private static Optional<List<Field>> fieldsOf(Class<?> type) {
    boolean byField = !type.isSynthetic()
        && !Proxy.isProxyClass(type)
        && ClassLayout.isByField(type)
        && ClassLayout.declaredFields(type)
            .noneMatch(field -> (field.getModifiers() & (Modifier.TRANSIENT | Modifier.STATIC))
                == Modifier.TRANSIENT);
    List<Field> fields = byField ? ClassLayout.storedFields(type) : List.of();
    return byField && fields.stream().allMatch(Field::trySetAccessible)
        ? Optional.of(
            fields.stream().filter(field -> !field.getType().isPrimitive()).toList())
        : Optional.empty();
  }

  /** Null if the object is a value. */
  @Nullable
  Obstacle from(Object root) {
    var _ = add(root);
    while (objects <= maxObjects && !open.isEmpty()) {
      Object next = open.remove();
      if (!expand(next)) {
        return obstacleOf(next);
      }
    }
    return objects > maxObjects
        ? new Obstacle(Kind.TOO_LARGE, "more than " + maxObjects + " objects")
        : null;
  }

  /** Returns whether the object is mutable and new. */
  private boolean add(@Nullable Object part) {
    return part != null && !codec.isImmutable(part) && seen.add(part) && open.add(part);
  }

  /** A stub is immutable, so any other reference is the instance itself. */
  private boolean isChild(Object mutable) {
    return serialization.references().of(mutable) != null;
  }

  /** Adds the parts of an object; false if its bytes would not show all of it. */
  private boolean expand(Object object) {
    Class<?> type = object.getClass();
    if (isChild(object)) {
      return false;
    } else if (type.isArray() || JdkTypes.isJdkClass(type) || JdkTypes.isAllowed(type)) {
      return expandStandard(object);
    }
    Adapter adapter = serialization.writingAdapter(type);
    if (adapter != null) {
      var _ = add(adapter.toForm().apply(object));
      return true;
    }
    Optional<List<Field>> fields = FIELDS.get(type);
    for (Field field : fields.orElse(List.of())) {
      objects += add(ObjectPath.valueOf(field, object)) ? 1 : 0;
    }
    return fields.isPresent();
  }

  private boolean expandStandard(Object object) {
    Class<?> type = object.getClass();
    objects += switch (object) {
      case Object[] array -> array.length;
      case Collection<?> collection -> collection.size();
      case Map<?, ?> map -> map.size();
      default -> 0;
    };
    if (objects <= maxObjects) {
      StateSerialization.partsOf(object).forEach(this::add);
    }
    return type.isArray()
        || object instanceof Collection
        || object instanceof Map
        || object instanceof Map.Entry
        || JdkTypes.isAllowed(type)
        || serialization.writingAdapter(type) != null;
  }

  private Obstacle obstacleOf(Object part) {
    Class<?> type = part.getClass();
    if (IS_CURSOR.get(type)) {
      return new Obstacle(Kind.CURSOR, "a cursor, " + type.getName());
    } else if (type.isHidden()) {
      return new Obstacle(Kind.OPAQUE, "a lambda");
    } else if (isChild(part)) {
      return new Obstacle(Kind.OPAQUE, "the instance of a child");
    }
    return new Obstacle(
        Kind.OPAQUE, "an object whose bytes need not show a change, " + type.getName());
  }
}
