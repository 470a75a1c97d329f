package io.supervised.engine.codec.mapping;

import io.supervised.engine.base.failure.Unchecked;
import io.supervised.engine.codec.reflect.Allocator;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The collections of Kotlin's standard library. Uses reflection, because the library is the application's. */
final class KotlinTypes {

  private static final String PACKAGE = "kotlin.collections.";

  private static final Map<String, Shape> SHAPES = Stream.of(
          "ArrayDeque",
          "EmptyList",
          "EmptyMap",
          "EmptySet",
          "builders.ListBuilder",
          "builders.MapBuilder",
          "builders.SetBuilder")
      .collect(Collectors.toMap(
          name -> PACKAGE + name,
          name -> Shape.of(name.contains("Map") ? NodeKind.MAP : NodeKind.LIST, PACKAGE + name)));

  private KotlinTypes() {}

  static @Nullable Shape shape(String className) {
    return SHAPES.get(className);
  }

  static @Nullable ContainerType container(Class<?> type) {
    Shape shape = SHAPES.get(type.getName());
    if (shape == null) {
      return null;
    } else if (type.getName().endsWith("ArrayDeque")) {
      return new ContainerType(shape, type, false, none -> create(type), null);
    }
    Supplier<Object> buffer = shape.kind() == NodeKind.MAP
        ? LinkedHashMap::new
        : Set.class.isAssignableFrom(type) ? LinkedHashSet::new : ArrayList::new;
    return new ContainerType(
        shape, type, false, none -> buffer.get(), content -> freeze(type, content));
  }

  private static Object create(Class<?> type) {
    return Unchecked.call(() -> type.getConstructor().newInstance());
  }

  private static Object freeze(Class<?> type, Object content) {
    List<@Nullable Object> elements = ContainerType.elements(content);
    try {
      Object empty = Allocator.singleton(type);
      if (empty != null) {
        return elements.isEmpty()
            ? empty
            : content; // an operator or a migration has added elements
      }
      Object builder = create(type);
      ContainerType.fill(builder, elements);
      return type.getMethod("build").invoke(builder);
    } catch (ReflectiveOperationException otherVersion) {
      throw new IllegalStateException(otherVersion);
    }
  }
}
