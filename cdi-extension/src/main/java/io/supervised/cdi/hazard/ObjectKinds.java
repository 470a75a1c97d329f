package io.supervised.cdi.hazard;

import io.supervised.engine.base.stub.Declarations;
import jakarta.inject.Inject;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.lang.invoke.MethodType;
import java.lang.ref.Reference;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.nio.Buffer;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.Enumeration;
import java.util.EventObject;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;
import java.util.StringJoiner;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Stream;

/** Classifies the objects within an argument by their classes. Thread-safe. */
public final class ObjectKinds {

  private static final ClassLoader PLATFORM = ClassLoader.getPlatformClassLoader();

  private static final List<Class<?>> CURSORS = List.of(
      Iterator.class, Enumeration.class, Spliterator.class, InputStream.class, Reader.class);

  private static final List<Class<?>> WITH_CONTENT = List.of(
      Collection.class,
      Map.class,
      Map.Entry.class,
      Iterator.class,
      Collector.class,
      Appendable.class,
      OutputStream.class,
      StringJoiner.class,
      Date.class,
      Calendar.class,
      BitSet.class,
      Buffer.class);

  private static final ClassValue<List<Field>> FIELDS = cached(
      List.of(),
      type -> Declarations.typesOf(type).stream()
          .flatMap(each -> Stream.of(
              each.getClassLoader() == null ? each.getFields() : each.getDeclaredFields()))
          .distinct()
          .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
          .toList());

  private static final ClassValue<Boolean> VALUE = cached(
      false,
      type -> type.isPrimitive()
          || Enum.class.isAssignableFrom(type)
          || MethodType.methodType(type).hasWrappers()
          || type.getName().matches("java\\.(lang\\.String|util\\.UUID|(time|math)\\..*)"));

  private static final ClassValue<Boolean> THREAD_SAFE = cached(
      true,
      type -> type.getName().matches("java\\.util\\.(concurrent\\.|Collections\\$Synchronized).*")
          || (type.getClassLoader() != null
              && Stream.of(type.getDeclaredMethods())
                  .anyMatch(each -> Modifier.isSynchronized(each.getModifiers())))
          || fieldsOf(type).stream()
              .anyMatch(field -> Modifier.isVolatile(field.getModifiers())
                  || field.getType().getPackage() == Lock.class.getPackage()));

  private static final ClassValue<Boolean> MANAGED = cached(
      false,
      type -> (!type.isHidden()
              && (type.isSynthetic() || type.getName().contains("$$") || Proxy.isProxyClass(type)))
          || Stream.of(type.getAnnotations())
              .anyMatch(each -> each.annotationType()
                  .getName()
                  .matches(".*(Scoped|\\.Singleton|\\.Supervised|\\.SupervisedEntity)"))
          || fieldsOf(type).stream().anyMatch(field -> field.isAnnotationPresent(Inject.class)));

  private static final ClassValue<Boolean> CURSOR = cached(
      false,
      type -> isCursorByType(type)
          || ((isOfJdk(type) || AutoCloseable.class.isAssignableFrom(type))
              && Stream.of(type.getMethods()).anyMatch(ObjectKinds::advancesCursor)));

  private static final ClassValue<Boolean> TAKES_LOCKS = cached(
      false,
      type -> Declarations.typesOf(type).stream()
          .anyMatch(each -> !isOfJdk(each) && ClassFiles.takesLocks(each)));

  private static final ClassValue<Boolean> CONCURRENT_CONTAINER = cached(
      true,
      type -> isContainer(type)
          && CallGraph.<Class<?>>closure(Stream.of(type), ObjectKinds::typesWithin).stream()
              .anyMatch(each -> isThreadSafe(each) || takesLocks(each)));

  private static final ClassValue<Boolean> SERVICE = cached(
      true,
      type -> Stream.concat(Stream.of(type), fieldsOf(type).stream().map(Field::getType))
          .anyMatch(each -> AutoCloseable.class.isAssignableFrom(each) || isThreadSafe(each)));

  private static final ClassValue<Boolean> OPAQUE = cached(
      false,
      type -> isOfJdk(type)
          && type != Object.class
          && !type.isHidden()
          && !hasContent(type)
          && !isResource(type)
          && !isThreadSafe(type)
          && Stream.of(Optional.class, Reference.class, EventObject.class, Thread.class)
              .noneMatch(each -> each.isAssignableFrom(type)));

  private static final ClassValue<Boolean> HIDES_STATE = cached(
      false,
      type -> isOpaque(type)
          && !Modifier.isFinal(type.getModifiers())
          && Stream.of(type.getMethods())
              .anyMatch(each ->
                  each.getName().equals("equals") && each.getDeclaringClass() == Object.class));

  private ObjectKinds() {}

  /** The members of a library's class can name an optional library that is missing. */
  static <V> ClassValue<V> cached(V ifUnreadable, Function<Class<?>, V> property) {
    return new ClassValue<>() {
      @Override
      protected V computeValue(Class<?> type) {
        try {
          return property.apply(type);
        } catch (LinkageError | TypeNotPresentException optionalLibrary) {
          HazardLog.LOG.debugf(optionalLibrary, "the members of %s cannot be read", type);
          return ifUnreadable;
        }
      }
    };
  }

  /** The accessible instance fields. Of the JDK's classes, only public fields are. */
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

  /** Whether a method of the class takes a lock, which its declarations need not show. */
  public static boolean takesLocks(Class<?> type) {
    return TAKES_LOCKS.get(type);
  }

  /** Whether it is a container with a thread-safe supertype or part, such as the segments of a cache. */
  public static boolean isConcurrentContainer(Class<?> type) {
    return CONCURRENT_CONTAINER.get(type);
  }

  private static Stream<Class<?>> typesWithin(Class<?> type) {
    if (type.isArray()) {
      return Stream.of(type.getComponentType());
    }
    return isOfJdk(type)
        ? Stream.empty()
        : Stream.concat(
            Declarations.typesOf(type).stream(), fieldsOf(type).stream().map(Field::getType));
  }

  static boolean isCursorByType(Class<?> type) {
    return CURSORS.stream().anyMatch(cursor -> cursor.isAssignableFrom(type));
  }

  /** Whether it is a method such as {@code next()}. */
  static boolean advancesCursor(Executable method) {
    return method.getParameterCount() == 0
        && method.getName().matches("next|nextToken|readNext|read|find");
  }

  /** Whether it is a thread-safe class of the JDK whose state no snapshot shows, such as a semaphore, but no lock or future. */
  public static boolean isOpaqueService(Class<?> type) {
    return isOfJdk(type)
        && isThreadSafe(type)
        && !hasContent(type)
        && !Future.class.isAssignableFrom(type)
        && type.getPackage() != Lock.class.getPackage();
  }

  /** Whether it is a bean, a proxy, a stub or the instance of a child. */
  public static boolean isManaged(Class<?> type) {
    return MANAGED.get(type);
  }

  /** Whether it is a value that brings no code of the application, as the constant of an enum can. */
  public static boolean isPlainValue(Class<?> type) {
    return type.isPrimitive() || (isOfJdk(type) && type != Enum.class && isValue(type));
  }

  @SuppressWarnings("ReferenceEquality")
  public static boolean isOfJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader == PLATFORM;
  }

  public static boolean isContainer(Class<?> type) {
    return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
  }

  /** Whether a snapshot can tell the content of its instances, or of those that they are views of. */
  static boolean hasContent(Class<?> type) {
    return type.isArray()
        || type.getPackage() == AtomicReference.class.getPackage()
        || WITH_CONTENT.stream().anyMatch(each -> each.isAssignableFrom(type));
  }

  /** Whether it is a class of the JDK whose instances may change, and show that at most in their text. */
  public static boolean isOpaque(Class<?> type) {
    return OPAQUE.get(type);
  }

  /** Whether it is an opaque class that is not designed as a value, so that its text need not show a change. */
  public static boolean hidesState(Class<?> type) {
    return HIDES_STATE.get(type);
  }

  /** Whether a container has its elements in fields of the JDK, which only its methods reveal. */
  public static boolean inheritsElements(Class<?> type) {
    Class<?> base = type;
    while (base != null && !isOfJdk(base)) {
      base = base.getSuperclass();
    }
    return base == type
        || (base != null && base != Object.class && !Modifier.isAbstract(base.getModifiers()));
  }

  /** Whether it stands for something outside the heap, or is a cursor, so that its fields tell only a part of its state. */
  public static boolean isResource(Class<?> type) {
    return AutoCloseable.class.isAssignableFrom(type) || isCursor(type);
  }

  /** Whether it is a resource, is thread-safe, or has a field of such a type. */
  public static boolean isService(Class<?> type) {
    return SERVICE.get(type);
  }

  /** Whether it can be read only once. A class of the JDK or a resource counts if it has a method such as {@code next()}. */
  public static boolean isCursor(Class<?> type) {
    return CURSOR.get(type);
  }
}
