package io.supervised.engine.codec.reflect;

import io.supervised.Keep;
import io.supervised.engine.base.reflect.Reflection;
import io.supervised.event.Durable;
import io.supervised.spi.StoresValues;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.MalformedParameterizedTypeException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Computes the classes that the methods of supervised beans name, and all classes reachable from them. */
public final class SignatureClosure {
  /* From a method:  parameters, result and declared exceptions, with their type arguments and bounds.
   * From a bean:    the types of its fields with @Keep, and of the events that it injects with @Durable
   * From a class:   its supertypes, the types of its serialized fields, and its permitted subclasses.
   * Not followed:   classes of the JDK, of which only the superclasses are reached; the bean itself, which is not serialized.
   * An interface is reached like a class, but its implementations are not, unless it is sealed. */

  private final Set<Type> seen = new HashSet<>();
  private final Deque<Type> open = new ArrayDeque<>();
  private final Set<Class<?>> reached = new HashSet<>();

  private SignatureClosure() {}

  public static Set<Class<?>> of(Collection<Class<?>> supervisedTypes) {
    SignatureClosure closure = new SignatureClosure();
    Set<Class<?>> beans = new HashSet<>();
    supervisedTypes.forEach(type -> closure.enterBean(type, beans));
    return closure.complete();
  }

  /** Computes the closure of types that are named outside a method signature. */
  public static Set<Class<?>> ofNamed(Collection<? extends Type> types) {
    SignatureClosure closure = new SignatureClosure();
    types.forEach(closure::addAll);
    return closure.complete();
  }

  private Set<Class<?>> complete() {
    while (!open.isEmpty()) {
      enter(open.remove());
    }
    return Set.copyOf(reached);
  }

  private void enterBean(Class<?> type, Set<Class<?>> beans) {
    if (JdkTypes.isJdkClass(type) || !beans.add(type)) {
      return;
    }
    ignoringMissingClasses(() -> Stream.of(type.getDeclaredMethods()).forEach(this::enterMethod));
    ignoringMissingClasses(() -> Stream.of(type.getDeclaredFields())
        .filter(field ->
            field.isAnnotationPresent(Keep.class) || field.isAnnotationPresent(Durable.class))
        .map(Field::getGenericType)
        .forEach(this::addAll));
    if (!type.isInterface() && type.getSuperclass().isAnnotationPresent(StoresValues.class)) {
      ignoringMissingClasses(() -> enterComputedValues(type));
    }
    ignoringMissingClasses(() -> superTypes(type).forEach(parent -> {
      if (parent instanceof ParameterizedType generic) {
        addAll(generic.getActualTypeArguments());
      }
      enterBean((Class<?>) Reflection.raw(parent), beans);
    }));
  }

  /** Enters the types that {@link StoresValues} lists. A lambda is a declared method. */
  private void enterComputedValues(Class<?> bean) {
    addAll(bean.getDeclaredClasses());
    Stream.of(bean.getDeclaredMethods()).map(Method::getGenericReturnType).forEach(this::addAll);
    for (Field field : bean.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        Stream.of(field.getType().getMethods())
            .filter(method -> !JdkTypes.isJdkClass(method.getDeclaringClass()))
            .forEach(method -> addAll(method.getGenericReturnType()));
      } else if (field.getGenericType() instanceof ParameterizedType generic) {
        addAll(generic.getActualTypeArguments());
      }
    }
  }

  private void enterMethod(Method method) {
    if (Modifier.isStatic(method.getModifiers()) || Modifier.isPrivate(method.getModifiers())) {
      return;
    }
    addAll(method.getGenericReturnType());
    addAll(method.getGenericParameterTypes());
    addAll(method.getGenericExceptionTypes());
  }

  private void enter(Type type) {
    if (type instanceof Class<?> plain) {
      enterClass(plain);
    } else if (type instanceof ParameterizedType generic) {
      addAll(generic.getRawType());
      addAll(generic.getActualTypeArguments());
    } else if (type instanceof GenericArrayType array) {
      addAll(array.getGenericComponentType());
    } else if (type instanceof TypeVariable<?> variable) {
      addAll(variable.getBounds());
    } else if (type instanceof WildcardType wildcard) {
      addAll(wildcard.getUpperBounds());
      addAll(wildcard.getLowerBounds());
    }
  }

  private void enterClass(Class<?> type) {
    if (type.isArray()) {
      addAll(type.getComponentType());
      return;
    }
    if (type.isPrimitive() || !reached.add(type)) {
      return;
    }
    if (JdkTypes.isJdkClass(type)) {
      Stream.ofNullable(type.getSuperclass()).forEach(this::addAll);
      return;
    }
    ignoringMissingClasses(() -> superTypes(type).forEach(this::addAll));
    if (type.isSealed()) {
      ignoringMissingClasses(() -> addAll(type.getPermittedSubclasses()));
    }
    // an enum constant is serialized by name, without its fields
    if (!type.isEnum()) {
      ignoringMissingClasses(() -> Stream.of(type.getDeclaredFields())
          .filter(SignatureClosure::isSerialized)
          .map(Field::getGenericType)
          .forEach(this::addAll));
    }
  }

  public static boolean isSerialized(Field field) {
    return !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers());
  }

  private static Stream<Type> superTypes(Class<?> type) {
    return Stream.concat(
        Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()));
  }

  private void addAll(Type... types) {
    for (Type type : types) {
      if (seen.add(type)) {
        open.add(type);
      }
    }
  }

  /** Tolerates classes whose optional dependencies are missing: a class that cannot be loaded cannot be sent either. */
  public static void ignoringMissingClasses(Runnable reflection) {
    try {
      reflection.run();
    } catch (LinkageError
        | TypeNotPresentException
        | MalformedParameterizedTypeException incomplete) {
      // the rest of the class is not reached
    }
  }
}
