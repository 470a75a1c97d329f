package io.supervised.engine.base.stub;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds and checks the methods of a bean that the engine calls because of an annotation. */
public final class AnnotatedMethods {
  private AnnotatedMethods() {}

  /** The methods of a class and its superclasses that have an annotation, except those that are overridden. */
  public static List<Method> of(Class<?> bean, Class<? extends Annotation> annotation) {
    return matching(bean, method -> method.isAnnotationPresent(annotation));
  }

  /** As {@link #of}, for annotations of an optional API, by their class names. */
  public static List<Method> named(Class<?> bean, Set<String> annotations) {
    return matching(
        bean,
        method -> Stream.of(method.getAnnotations())
            .anyMatch(each -> annotations.contains(each.annotationType().getName())));
  }

  private static List<Method> matching(Class<?> bean, Predicate<Method> annotated) {
    List<Method> methods = new ArrayList<>();
    Set<String> overridden = new HashSet<>();
    for (Class<?> type = bean; type != null; type = type.getSuperclass()) {
      for (Method method : type.getDeclaredMethods()) {
        boolean first = method.getParameterCount() > 0
            || overridden.add(method.getName()); // parameterless, so not an overload
        if (first && !method.isBridge() && annotated.test(method)) {
          methods.add(method);
        }
      }
    }
    return methods;
  }

  /** Adds a definition error unless the method can be called without arguments. */
  public static void checkCallback(
      Method method, Class<? extends Annotation> annotation, List<String> definitionErrors) {
    if (!isCallback(method)) {
      definitionErrors.add(
          "its method " + method.getName() + "() has @" + annotation.getSimpleName()
              + ": it must be a non-private instance method without parameters");
    }
  }

  /** Whether the engine can call the method without arguments. */
  public static boolean isCallback(Method method) {
    int modifiers = method.getModifiers();
    return !Modifier.isPrivate(modifiers)
        && !Modifier.isStatic(modifiers)
        && method.getParameterCount() == 0;
  }
}
