package io.supervised.engine.codec.mapping;

import static io.supervised.engine.codec.adapter.AdapterDefinition.erasure;

import io.supervised.engine.codec.adapter.Adapter;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A type with its type arguments resolved. An unknown argument is {@link #ANY}; the argument of an array is its component type. */
public record DeclaredType(Class<?> raw, List<DeclaredType> arguments) {
  public static final DeclaredType ANY = of(Object.class);

  public static DeclaredType of(Class<?> raw) {
    return new DeclaredType(raw, raw.isArray() ? List.of(of(raw.getComponentType())) : List.of());
  }

  public DeclaredType argument(int index) {
    return index < arguments.size() ? arguments.get(index) : ANY;
  }

  public Class<?> boxed() {
    return raw.isPrimitive() ? MethodType.methodType(raw).wrap().returnType() : raw;
  }

  /** The type of a field that this type declares or inherits. */
  public DeclaredType typeOf(Field field) {
    return asSupertype(field.getDeclaringClass()).resolve(field.getGenericType());
  }

  /** A type in the signature of a method that this type declares or inherits. */
  public DeclaredType typeIn(Method method, Type generic) {
    return generic instanceof Class<?> plain
        ? of(plain)
        : asSupertype(method.getDeclaringClass()).resolve(generic);
  }

  /** This type as one of its supertypes; without arguments if it is none. */
  public DeclaredType asSupertype(Class<?> target) {
    return raw == target
        ? this
        : supertype(raw, target)
            .map(parent -> resolve(parent).asSupertype(target))
            .orElseGet(() -> of(target));
  }

  /** A subtype with the arguments that follow from this type: {@code Ok<Long>} for {@code Result<Long>}. */
  public DeclaredType asSubtype(Class<?> subtype) {
    if (subtype == raw) {
      return this;
    }
    if (!(supertype(subtype, raw).orElse(null) instanceof ParameterizedType parent)) {
      return of(subtype);
    }
    DeclaredType known = asSubtype(erasure(parent));
    List<Type> passed = List.of(parent.getActualTypeArguments());
    return new DeclaredType(
        subtype,
        Stream.of(subtype.getTypeParameters())
            .map(passed::indexOf)
            .map(at -> at < 0 ? ANY : known.argument(at))
            .toList());
  }

  private static Optional<Type> supertype(Class<?> type, Class<?> target) {
    return Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
        .filter(parent -> target.isAssignableFrom(erasure(parent)))
        .findFirst();
  }

  /** The type of an adapter's form for a value that is declared with this type. */
  public DeclaredType formOf(Adapter adapter) {
    DeclaredType adapted = raw.isAssignableFrom(adapter.type())
        ? asSubtype(adapter.type())
        : asSupertype(adapter.type());
    return adapted.resolve(adapter.form(), adapter.variables());
  }

  DeclaredType resolve(Type type) {
    return resolve(type, List.of(raw.getTypeParameters()));
  }

  /** Replaces each of the variables by the argument in the same position. */
  private DeclaredType resolve(Type type, List<Type> variables) {
    if (type instanceof ParameterizedType generic) {
      return new DeclaredType(
          erasure(type),
          Stream.of(generic.getActualTypeArguments())
              .map(each -> resolve(each, variables))
              .toList());
    } else if (type instanceof WildcardType wildcard) {
      return resolve(wildcard.getUpperBounds()[0], variables);
    } else if (type instanceof GenericArrayType array) {
      // A field of type T[] usually holds an Object[].
      return new DeclaredType(
          erasure(type), List.of(resolve(array.getGenericComponentType(), variables)));
    }
    int at = type instanceof TypeVariable ? variables.indexOf(type) : -1;
    return at < 0 || argument(at).equals(ANY) ? of(erasure(type)) : argument(at);
  }

  @Override
  public String toString() {
    return raw.getTypeName();
  }
}
