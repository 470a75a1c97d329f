package io.supervised.cdi.hazard;

import io.supervised.engine.base.stub.Declarations;
import jakarta.inject.Inject;
import java.io.InputStream;
import java.io.Reader;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterator;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.stream.Stream;

/** Classifies the objects within an argument by their classes. Thread-safe. */
public final class ObjectKinds {

  private static final List<Class<?>> CURSORS = List.of(
      Iterator.class, Enumeration.class, Spliterator.class, InputStream.class, Reader.class);

  private static final ClassValue<List<Field>> FIELDS =
      cached(type -> Declarations.typesOf(type).stream()
          .filter(each -> each.getClassLoader() != null)
          .flatMap(each -> Stream.of(each.getDeclaredFields()))
          .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
          .toList());

  private static final ClassValue<Boolean> VALUE = cached(type -> type.isPrimitive()
      || Enum.class.isAssignableFrom(type)
      || MethodType.methodType(type).hasWrappers()
      || type.getName().matches("java\\.(lang\\.String|util\\.UUID|(time|math)\\..*)"));

  private static final ClassValue<Boolean> THREAD_SAFE = cached(type ->
      type.getName().matches("java\\.util\\.(concurrent\\.|Collections\\$Synchronized).*")
          || (type.getClassLoader() != null
              && Stream.of(type.getDeclaredMethods())
                  .anyMatch(each -> Modifier.isSynchronized(each.getModifiers())))
          || fieldsOf(type).stream()
              .anyMatch(field -> Modifier.isVolatile(field.getModifiers())
                  || field.getType().getPackage() == Lock.class.getPackage()));

  private static final ClassValue<Boolean> MANAGED = cached(type -> (!type.isHidden()
          && (type.isSynthetic() || type.getName().contains("$$") || Proxy.isProxyClass(type)))
      || Stream.of(type.getAnnotations())
          .anyMatch(each -> each.annotationType()
              .getName()
              .matches(".*(Scoped|\\.Singleton|\\.Supervised|\\.SupervisedEntity)"))
      || fieldsOf(type).stream().anyMatch(field -> field.isAnnotationPresent(Inject.class)));

  private ObjectKinds() {}

  private static <V> ClassValue<V> cached(Function<Class<?>, V> property) {
    return new ClassValue<>() {
      @Override
      protected V computeValue(Class<?> type) {
        return property.apply(type);
      }
    };
  }

  /** The accessible instance fields that no class of the JDK declares. */
  public static List<Field> fieldsOf(Class<?> type) {
    return FIELDS.get(type);
  }

  /** Whether its instances are immutable, and contain no object of the application. */
  public static boolean isValue(Class<?> type) {
    return VALUE.get(type);
  }

  public static boolean isThreadSafe(Class<?> type) {
    return THREAD_SAFE.get(type);
  }

  /** Whether it is a bean, a proxy, a stub or the instance of a child. */
  public static boolean isManaged(Class<?> type) {
    return MANAGED.get(type);
  }

  /** Whether it can be read only once. A class of a library counts if it has a method such as {@code next()}. */
  public static boolean isCursor(Class<?> type, boolean ofLibrary) {
    return CURSORS.stream().anyMatch(cursor -> cursor.isAssignableFrom(type))
        || (ofLibrary
            && Stream.of(type.getMethods())
                .anyMatch(each -> each.getParameterCount() == 0
                    && each.getName().matches("next|nextToken|readNext|read|find")));
  }
}
