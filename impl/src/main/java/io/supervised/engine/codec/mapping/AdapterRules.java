package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.adapter.AdapterDefinition;
import io.supervised.spi.ValueAdapter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Determines which types an adapter of the application converts, and may convert. */
public final class AdapterRules {

  private AdapterRules() {}

  /** Defines an adapter outside a container, with the type arguments that its class gives to {@link ValueAdapter}. */
  public static AdapterDefinition define(ValueAdapter<?, ?> instance) {
    Class<?> type = instance.getClass();
    return AdapterDefinition.of(type.getName(), supertypeOf(type), () -> instance);
  }

  /** {@link ValueAdapter} with the type arguments that a subtype gives to it. */
  public static Type supertypeOf(Type adapter) {
    Stream<Type> nearest = adapter instanceof Class<?> plain
        ? Stream.of(plain.getGenericInterfaces())
        : Stream.empty();
    return Stream.concat(Stream.of(adapter), nearest)
        .filter(direct -> AdapterDefinition.erasure(direct) == ValueAdapter.class)
        .findFirst()
        .orElseGet(
            () -> new Resolved(DeclaredType.ANY.resolve(adapter).asSupertype(ValueAdapter.class)));
  }

  /** Presents an inherited supertype as a container would. */
  private record Resolved(DeclaredType type) implements ParameterizedType {
    @Override
    public Type[] getActualTypeArguments() {
      return IntStream.range(0, type.raw().getTypeParameters().length)
          .mapToObj(type::argument)
          .map(argument -> argument.raw().isArray() ? argument.raw() : new Resolved(argument))
          .toArray(Type[]::new);
    }

    @Override
    public Type getRawType() {
      return type.raw();
    }

    @Override
    public @Nullable Type getOwnerType() {
      return null;
    }
  }

  /** Whether the type includes values that no adapter can convert. */
  public static boolean isStoredDirectly(Class<?> type) {
    return type.isArray()
        || Enum.class.isAssignableFrom(type)
        || ValueType.hasSubtypeOf(type)
        || ContainerType.hasSubtypeOf(type)
        || WrapperType.hasSubtypeOf(type);
  }
}
