package io.supervised.engine.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.tree.AdaptedShapes;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A JDK type that holds one other value: an optional, a reference, or a view of a collection. The names are part of the stored format. */
@SuppressWarnings({"unchecked", "rawtypes", "JdkObsolete"
}) // restores whatever the application has chosen
public record WrapperType(
    Shape shape,
    Class<?> type,
    Function<Object, @Nullable Object> unwrap,
    Function<@Nullable Object, Object> wrap) {
  private static final List<WrapperType> ALL = List.of(
      holder(
          Optional.class, optional -> optional.orElse(null), value -> Optional.ofNullable(value)),
      holder(
          OptionalInt.class,
          optional -> optional.isPresent() ? optional.getAsInt() : null,
          value -> value == null ? OptionalInt.empty() : OptionalInt.of((Integer) value)),
      holder(
          OptionalLong.class,
          optional -> optional.isPresent() ? optional.getAsLong() : null,
          value -> value == null ? OptionalLong.empty() : OptionalLong.of((Long) value)),
      holder(
          OptionalDouble.class,
          optional -> optional.isPresent() ? optional.getAsDouble() : null,
          value -> value == null ? OptionalDouble.empty() : OptionalDouble.of((Double) value)),
      holder(
          AtomicReference.class,
          AtomicReference::get,
          value -> new AtomicReference<@Nullable Object>(value)),
      view("unmodifiable", Collection.class, Collections::unmodifiableCollection),
      view("unmodifiable", List.class, Collections::unmodifiableList),
      view("unmodifiable", Set.class, Collections::unmodifiableSet),
      view("unmodifiable", SortedSet.class, Collections::unmodifiableSortedSet),
      view("unmodifiable", Map.class, Collections::unmodifiableMap),
      view("unmodifiable", SortedMap.class, Collections::unmodifiableSortedMap),
      view("synchronized", Collection.class, Collections::synchronizedCollection),
      view("synchronized", List.class, Collections::synchronizedList),
      view("synchronized", Set.class, Collections::synchronizedSet),
      view("synchronized", Map.class, Collections::synchronizedMap));

  private static final Map<Class<?>, Class<?>> PRIMITIVE_CONTENT = Map.of(
      OptionalInt.class,
      Integer.class,
      OptionalLong.class,
      Long.class,
      OptionalDouble.class,
      Double.class);
  private static final Map<Class<?>, WrapperType> BY_CLASS = byClass();

  private static Map<Class<?>, WrapperType> byClass() {
    Map<Class<?>, WrapperType> types = new HashMap<>();
    for (WrapperType type : ALL) {
      if (type.isView()) {
        Stream.of(new ArrayList<>(), new LinkedList<>(), new TreeSet<>(), new TreeMap<>())
            .filter(type.type::isInstance)
            .forEach(sample -> types.put(type.wrap.apply(sample).getClass(), type));
      } else {
        types.put(type.type, type);
      }
    }
    return types;
  }

  public static @Nullable WrapperType forClass(Class<?> type) {
    return BY_CLASS.get(type);
  }

  static boolean hasSubtypeOf(Class<?> type) {
    return BY_CLASS.keySet().stream().anyMatch(type::isAssignableFrom);
  }

  public static WrapperType named(String name) {
    return requireNonNull(find(name));
  }

  /** The wrapper of an adapted value has only its shape, because its adapter is the application's. */
  public static @Nullable WrapperType find(String name) {
    if (AdaptedShapes.isName(name)) {
      return new WrapperType(
          Shape.of(NodeKind.WRAPPER, name), Object.class, value -> value, Objects::requireNonNull);
    }
    return ALL.stream()
        .filter(type -> type.shape.type().current().equals(name))
        .findFirst()
        .orElse(null);
  }

  Object around(@Nullable Object content) {
    return wrap.apply(content);
  }

  public boolean isView() {
    return type.isInterface();
  }

  boolean isOptional() {
    return !isView() && type != AtomicReference.class;
  }

  public DeclaredType content(DeclaredType declared) {
    Class<?> primitive = PRIMITIVE_CONTENT.get(type);
    if (primitive != null) {
      return DeclaredType.of(primitive);
    }
    return isView() ? declared.asSubtype(type) : declared.argument(0);
  }

  private static <T> WrapperType holder(
      Class<T> type,
      Function<T, @Nullable Object> unwrap,
      Function<@Nullable Object, Object> wrap) {
    return new WrapperType(
        Shape.of(NodeKind.WRAPPER, type.getSimpleName()),
        type,
        holder -> unwrap.apply(type.cast(holder)),
        wrap);
  }

  private static <T> WrapperType view(String prefix, Class<T> type, Function<T, Object> wrap) {
    return new WrapperType(
        Shape.of(NodeKind.WRAPPER, prefix + type.getSimpleName()),
        type,
        SerialProbe::backing,
        backing -> wrap.apply(type.cast(requireNonNull(backing))));
  }
}
