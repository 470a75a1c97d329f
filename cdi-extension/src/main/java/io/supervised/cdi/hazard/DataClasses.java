package io.supervised.cdi.hazard;

import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.net.URI;
import java.util.Currency;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;

/**
 * Proves from the declarations of its fields that a class only holds data, as that of a model does. Such a class owns no
 * connection and no other service, whichever archive it is in. Thread-safe.
 */
public final class DataClasses {

  private static final Set<Class<?>> OF_JDK =
      Set.of(Optional.class, Currency.class, Locale.class, URI.class);

  private static final ClassValue<Boolean> DATA = ObjectKinds.cached(
      false,
      type -> !ObjectKinds.isOfJdk(type)
          && CallGraph.<Class<?>>closure(Stream.of(type), DataClasses::partsOf).stream()
              .allMatch(DataClasses::addsOnlyData));

  private DataClasses() {}

  /** A type variable counts as data, because the object that stands for it is judged by its own class. */
  public static boolean contains(Class<?> type) {
    return DATA.get(type);
  }

  private static Stream<Class<?>> partsOf(Class<?> type) {
    return ObjectKinds.isOfJdk(type) || ObjectKinds.isValue(type)
        ? Stream.empty()
        : ObjectKinds.fieldsOf(type).stream()
            .map(Field::getGenericType)
            .flatMap(DataClasses::classesIn);
  }

  private static Stream<Class<?>> classesIn(Type type) {
    return switch (type) {
      case Class<?> plain ->
        plain.isArray() ? classesIn(plain.getComponentType()) : Stream.of(plain);
      case ParameterizedType generic ->
        Stream.concat(Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()))
            .flatMap(DataClasses::classesIn);
      case WildcardType wildcard ->
        Stream.of(wildcard.getUpperBounds()).flatMap(DataClasses::classesIn);
      default ->
        type instanceof GenericArrayType array
            ? classesIn(array.getGenericComponentType())
            : Stream.empty();
    };
  }

  private static boolean addsOnlyData(Class<?> type) {
    if (ObjectKinds.isValue(type)) {
      return true;
    } else if (ObjectKinds.isOfJdk(type)) {
      return (ObjectKinds.hasContent(type) && !ObjectKinds.isResource(type))
          || type.getPackage() == Lock.class.getPackage()
          || OF_JDK.contains(type);
    } else if (Modifier.isAbstract(type.getModifiers())
        || ObjectKinds.isCursorByType(type)
        || ObjectKinds.isContainer(type)) {
      return false;
    }
    Class<?> base = type;
    for (; !ObjectKinds.isOfJdk(base); base = base.getSuperclass()) {
      if (Stream.of(base.getDeclaredMethods())
          .anyMatch(method -> Modifier.isNative(method.getModifiers()))) {
        return false;
      }
    }
    return base == Object.class || base == Record.class;
  }
}
