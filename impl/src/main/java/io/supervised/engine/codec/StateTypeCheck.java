package io.supervised.engine.codec;

import io.supervised.Child;
import io.supervised.Keep;
import io.supervised.Stateful;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.engine.base.stub.AsyncTypes;
import io.supervised.engine.codec.adapter.Adapter;
import io.supervised.engine.codec.adapter.Adapters;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.reflect.ClassLayout;
import io.supervised.engine.codec.reflect.JdkTypes;
import io.supervised.engine.codec.reflect.JpaAssociations;
import io.supervised.engine.codec.reflect.SignatureClosure;
import io.supervised.engine.codec.tree.StateDocument;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Finds declared types in the state and the methods of a bean whose values will probably be refused, or not restored in full. */
public final class StateTypeCheck {

  /** JDK types whose implementations are code or resources. */
  private static final List<Class<?>> NOT_DATA = List.of(
      AutoCloseable.class,
      Iterator.class,
      Enumeration.class,
      Runnable.class,
      Callable.class,
      Future.class,
      CompletionStage.class,
      Executor.class,
      Path.class);

  private final AllowList allowed;
  private final Adapters adapters;
  private final Set<Type> seen = new HashSet<>();
  private final List<String> warnings = new ArrayList<>();

  private StateTypeCheck(AllowList allowed, Adapters adapters) {
    this.allowed = allowed.withTypes(adapters.forms());
    this.adapters = adapters;
  }

  /** One sentence for each such type in the state, with its path and the remedy. */
  public static List<String> warnings(Class<?> bean, AllowList allowed, Adapters adapters) {
    StateTypeCheck types = new StateTypeCheck(allowed, adapters);
    SignatureClosure.ignoringMissingClasses(() -> {
      fields(bean)
          .filter(field -> field.isAnnotationPresent(Keep.class))
          .forEach(field -> types.check(field.getGenericType(), field.getName()));
      Stream.of(bean.getMethods())
          .filter(method -> Stateful.class.isAssignableFrom(bean)
              && method.getName().equals("snapshot")
              && method.getParameterCount() == 0)
          .forEach(method -> types.check(method.getGenericReturnType(), "snapshot()"));
    });
    return types.warnings;
  }

  /** The same for the parameters and results of some methods. */
  public static List<String> warnings(
      Collection<Method> methods, AllowList allowed, Adapters adapters) {
    StateTypeCheck types = new StateTypeCheck(allowed, adapters);
    methods.forEach(method -> SignatureClosure.ignoringMissingClasses(() -> {
      Type[] parameters = method.getGenericParameterTypes();
      for (int at = 0; at < parameters.length; at++) {
        types.check(parameters[at], "parameter " + (at + 1) + " of " + method.getName() + "()");
      }
      Type result = method.getGenericReturnType();
      if (AsyncTypes.isAsync(method.getReturnType())) {
        result = result instanceof ParameterizedType stage
            ? stage.getActualTypeArguments()[0]
            : Object.class;
      }
      types.check(result, "result of " + method.getName() + "()");
    }));
    return types.warnings;
  }

  private static Stream<Field> fields(Class<?> type) {
    return Stream.<Class<?>>iterate(
            type, at -> at != null && !JdkTypes.isJdkClass(at), Class::getSuperclass)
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
    Adapter adapter = adapters.of(type);
    if (adapter != null) {
      check(adapter.form(), path);
    } else if (type.isArray()) {
      check(type.getComponentType(), path);
    } else if (type.isPrimitive()
        || type.isEnum()
        || type == Child.class
        || type == Void.class
        || (JdkTypes.isJdkClass(type) && StateDocument.QUEUES.contains(type.getSimpleName()))
        || type.getName().equals("kotlin.collections.ArrayDeque")
        || JdkTypes.isAllowed(type)
        || type.isAnnotationPresent(Supervised.class)
        || type.isAnnotationPresent(SupervisedEntity.class)) {
      return;
    } else if (JdkTypes.isJdkClass(type)) {
      checkJdk(type, path);
    } else if (Modifier.isAbstract(type.getModifiers())) {
      checkAbstract(type, path);
    } else if (ClassLayout.isByField(type)) {
      checkFields(type, path);
    } else if (!Serializable.class.isAssignableFrom(type)) {
      warn(
          path,
          type,
          "which is an inner class or extends a class of the JDK, and is not Serializable. Make it a static class that holds the data in its own fields, or add a ValueAdapter bean");
    } else if (!ClassLayout.hasCustomForm(type)) {
      checkFields(type, path);
    }
  }

  private void checkFields(Class<?> type, String path) {
    if (ClassLayout.isByField(type)
        && Stream.of(type.getDeclaredConstructors())
            .noneMatch(each -> each.getParameterCount() == 0)) {
      ClassLayout.transientFields(type).stream()
          .filter(field -> !field.getType().isPrimitive())
          .findFirst()
          .ifPresent(
              field -> warn(
                  path,
                  type,
                  "whose transient field " + field.getName()
                      + " is null in a copy. If it has an initial value, add a constructor without parameters"));
    }
    fields(type)
        .filter(SignatureClosure::isSerialized)
        .forEach(field -> checkField(field, path + "." + field.getName()));
  }

  /** Does not follow an association, which would add a warning for most classes of the persistence unit. */
  private void checkField(Field field, String path) {
    if (adapters.of(field.getType()) == null && JpaAssociations.holdsProviderObject(field)) {
      warn(
          path,
          field.getType(),
          "a JPA association, which is refused once the persistence provider has put its own collection or proxy there. Use an id or a plain copy, such as a record, or add a ValueAdapter bean for "
              + field.getDeclaringClass().getName());
    } else {
      check(field.getGenericType(), path);
    }
  }

  private void checkJdk(Class<?> type, String path) {
    boolean refused = Modifier.isAbstract(type.getModifiers())
        ? (type.getPackageName().equals("java.util.function")
                || NOT_DATA.stream().anyMatch(other -> other.isAssignableFrom(type)))
            && !allowed.mayAllowSubclassOf(type)
        : !Serializable.class.isAssignableFrom(type) && !Collection.class.isAssignableFrom(type);
    if (refused) {
      warn(
          path,
          type,
          "which cannot be serialized. Add a ValueAdapter bean, use plain data such as a record, a list or a string, or mark the field transient if its value may be lost");
    }
  }

  private void checkAbstract(Class<?> type, String path) {
    if (type.isSealed()) {
      Stream.of(type.getPermittedSubclasses()).forEach(subclass -> check(subclass, path));
    } else if (!allowed.mayAllowSubclassOf(type) && !adapters.hasSubtypeOf(type)) {
      warn(
          path,
          type,
          "of which no implementation is known to be allowed. Seal it, list them in supervised.serialization.allow, or add a ValueAdapter bean");
    }
  }

  private void warn(String path, Class<?> type, String reason) {
    warnings.add("'" + path + "' holds " + type.getName() + ", " + reason);
  }
}
