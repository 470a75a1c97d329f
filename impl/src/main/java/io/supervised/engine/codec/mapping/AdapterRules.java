package io.supervised.engine.codec.mapping;

import io.supervised.engine.codec.EvolutionLog;
import io.supervised.engine.codec.adapter.AdapterDefinition;
import io.supervised.spi.ValueAdapter;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The conditions that the adapters of an application must meet. */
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

  /** Definition errors, one message each. */
  public static List<String> definitionErrors(List<AdapterDefinition> adapters) {
    List<String> errors = new ArrayList<>();
    Map<Class<?>, AdapterDefinition> byType = new HashMap<>();
    for (AdapterDefinition adapter : adapters) {
      Class<?> type = adapter.type();
      AdapterDefinition other = byType.putIfAbsent(type, adapter);
      if (other != null) {
        errors.add(
            EvolutionLog.LOG.sameAdaptedType(other.source(), adapter.source(), type.getName()));
      } else if (isStoredDirectly(type)) {
        errors.add(
            EvolutionLog.LOG.invalidAdapter(
                adapter.source(),
                type.getTypeName()
                    + " includes values that are always stored as they are. Give ValueAdapter the foreign class as its first type argument"));
      } else if (isAdaptedAgain(type, AdapterDefinition.erasure(adapter.form()))) {
        errors.add(EvolutionLog.LOG.invalidAdapter(
            adapter.source(),
            "its stored form is a " + type.getName()
                + " again. Return another class, such as a record"));
      }
    }
    return errors;
  }

  private static boolean isStoredDirectly(Class<?> type) {
    return type.isArray()
        || Enum.class.isAssignableFrom(type)
        || ValueType.hasSubtypeOf(type)
        || ContainerType.hasSubtypeOf(type)
        || WrapperType.hasSubtypeOf(type);
  }

  private static boolean isAdaptedAgain(Class<?> type, Class<?> form) {
    return form == type
        || (Modifier.isAbstract(type.getModifiers()) && type.isAssignableFrom(form));
  }
}
