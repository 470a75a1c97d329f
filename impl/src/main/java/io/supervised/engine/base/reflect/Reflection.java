package io.supervised.engine.base.reflect;

import io.supervised.engine.base.failure.Unchecked;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Short forms of the JDK's reflection. */
public final class Reflection {

  private Reflection() {}

  /** A proxy in the class loader of this library, with which it is unloaded. */
  public static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(Reflection.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /** Passes on the call of a proxy, and throws what the target throws. */
  public static Object forward(Method method, Object target, Object @Nullable [] arguments)
      throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getTargetException();
    }
  }

  /** Creates instances of a class with only the constructor without parameters of a superclass. */
  public static Constructor<?> constructorAs(Class<?> type, Class<?> superclass)
      throws ReflectiveOperationException {
    // By reflection, because javac warns of each mention.
    Class<?> factories = Class.forName("sun.reflect.ReflectionFactory", true, null);
    Object factory = factories.getMethod("getReflectionFactory").invoke(null);
    return (Constructor<?>) factories
        .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
        .invoke(factory, type, superclass.getDeclaredConstructor());
  }

  /** The canonical constructor of a record, made accessible. */
  public static <R> Constructor<R> canonicalConstructor(Class<R> record) {
    Class<?>[] types = Stream.of(record.getRecordComponents())
        .map(RecordComponent::getType)
        .toArray(Class<?>[]::new);
    Constructor<R> constructor = Unchecked.call(() -> record.getDeclaredConstructor(types));
    constructor.setAccessible(true);
    return constructor;
  }

  /** Loads a class without initializing it; empty if it, or a class that it needs, is missing. */
  public static Optional<Class<?>> findClass(String name, @Nullable ClassLoader loader) {
    try {
      return Optional.of(Class.forName(name, false, loader));
    } catch (ClassNotFoundException | LinkageError missing) {
      return Optional.empty();
    }
  }

  /** A class and its superclasses, from the subclass upward. */
  public static Stream<Class<?>> hierarchy(Class<?> type) {
    return Stream.iterate(type, Objects::nonNull, Class::getSuperclass);
  }

  /** The class of a parameterized type; any other type unchanged. */
  public static Type raw(Type type) {
    return type instanceof ParameterizedType generic ? generic.getRawType() : type;
  }

  /** A binary class name without its package and enclosing classes. */
  public static String simpleName(String name) {
    return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
  }
}
