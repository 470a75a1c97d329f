package io.supervised.engine.codec.adapter;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.tree.AdaptedShapes;
import io.supervised.spi.ValueAdapter;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.List;
import java.util.function.Supplier;

/**
 * An adapter of the application. Its types are known before its instance can be created.
 *
 * @param source names the adapter in messages
 * @param adapted the {@code T} of the {@link ValueAdapter}
 * @param form its {@code S}
 * @param instance returns the same instance each time
 */
public record AdapterDefinition(
    String source, Type adapted, Type form, Supplier<? extends ValueAdapter<?, ?>> instance) {

  /** Takes the types from a supertype of the adapter that is {@code ValueAdapter} itself, with or without arguments. */
  public static AdapterDefinition of(
      String source, Type supertype, Supplier<? extends ValueAdapter<?, ?>> instance) {
    Type[] arguments = supertype instanceof ParameterizedType generic
        ? generic.getActualTypeArguments()
        : new Type[] {Object.class, Object.class};
    return new AdapterDefinition(source, arguments[0], arguments[1], instance);
  }

  public Class<?> type() {
    return erasure(adapted);
  }

  /** The class of a type that is no wildcard. */
  public static Class<?> erasure(Type type) {
    if (type instanceof ParameterizedType generic) {
      return (Class<?>) generic.getRawType();
    } else if (type instanceof GenericArrayType array) {
      return erasure(array.getGenericComponentType()).arrayType();
    }
    return type instanceof TypeVariable<?> variable
        ? erasure(variable.getBounds()[0])
        : (Class<?>) type;
  }

  @SuppressWarnings("unchecked") // the codec checks each value and form
  Adapter toAdapter() {
    Supplier<ValueAdapter<Object, Object>> adapter =
        () -> (ValueAdapter<Object, Object>) instance.get();
    return new Adapter(
        AdaptedShapes.ofApplication(type().getName()),
        type(),
        form,
        adapted instanceof ParameterizedType generic
            ? List.of(generic.getActualTypeArguments())
            : List.of(),
        value -> requireNonNull(
            adapter.get().toStored(value), () -> source + " returned null from toStored"),
        stored -> stored == null
            ? null
            : requireNonNull(
                adapter.get().fromStored(stored), () -> source + " returned null from fromStored"),
        value -> true);
  }
}
