package io.supervised.engine.codec;

import io.supervised.Child;
import io.supervised.Keep;
import io.supervised.Stateful;
import io.supervised.Supervised;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds declared types in the state of a bean whose values the {@link Codec} will probably refuse. */
public final class StateTypes {
  private final AllowList allowed;
  private final Set<Type> seen = new HashSet<>();
  private final List<String> doubts = new ArrayList<>();

  private StateTypes(AllowList allowed) {
    this.allowed = allowed;
  }

  /** One sentence for each such type, with its path and the remedy. */
  public static List<String> doubts(Class<?> bean, AllowList allowed) {
    StateTypes types = new StateTypes(allowed);
    SignatureClosure.tolerantly(() -> {
      fields(bean)
          .filter(field -> field.isAnnotationPresent(Keep.class))
          .forEach(field -> types.check(field.getGenericType(), field.getName()));
      Stream.of(bean.getMethods())
          .filter(method -> Stateful.class.isAssignableFrom(bean)
              && method.getName().equals("snapshot")
              && method.getParameterCount() == 0)
          .forEach(method -> types.check(method.getGenericReturnType(), "snapshot()"));
    });
    return types.doubts;
  }

  private static Stream<Field> fields(Class<?> type) {
    return Stream.<Class<?>>iterate(
            type, at -> at != null && !JdkTypes.include(at), Class::getSuperclass)
        .flatMap(at -> Stream.of(at.getDeclaredFields()));
  }

  private void check(Type type, String path) {
    if (!seen.add(type)) {
      return;
    }
    if (type instanceof Class<?> plain) {
      checkClass(plain, path);
    } else if (type instanceof ParameterizedType generic
        && generic.getRawType() != Child.class
        && generic.getRawType() != Class.class) {
      check(generic.getRawType(), path);
      Stream.of(generic.getActualTypeArguments()).forEach(argument -> check(argument, path));
    } else if (type instanceof GenericArrayType array) {
      check(array.getGenericComponentType(), path);
    } else if (type instanceof WildcardType wildcard) {
      check(wildcard.getUpperBounds()[0], path);
    }
  }

  private void checkClass(Class<?> type, String path) {
    if (type.isArray()) {
      check(type.getComponentType(), path);
    } else if (type.isPrimitive()
        || type.isEnum()
        || type == Child.class
        || JdkTypes.allow(type)
        || type.isAnnotationPresent(Supervised.class)) {
      return;
    } else if (Modifier.isAbstract(type.getModifiers())) {
      checkAbstract(type, path);
    } else if (!Serializable.class.isAssignableFrom(type) && !StateSerialization.isPlain(type)) {
      doubts.add("'" + path + "' holds " + type.getName()
          + ", which is not Serializable. Implement Serializable, or use a record");
    } else if (!hasCustomForm(type)) {
      fields(type)
          .filter(SignatureClosure::isSerialized)
          .forEach(field -> check(field.getGenericType(), path + "." + field.getName()));
    }
  }

  private void checkAbstract(Class<?> type, String path) {
    if (JdkTypes.include(type)) {
      return;
    }
    if (type.isSealed()) {
      Stream.of(type.getPermittedSubclasses()).forEach(subclass -> check(subclass, path));
    } else if (!allowed.mayAllowSubclassOf(type)) {
      doubts.add(
          "'" + path + "' holds " + type.getName()
              + ", of which no implementation is known to be allowed. Seal it, or list them in supervised.serialization.allow");
    }
  }

  static boolean hasCustomForm(Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .map(Method::getName)
        .anyMatch(Set.of("writeObject", "writeReplace", "writeExternal")::contains);
  }
}
