package io.supervised.engine.stub;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds and checks the methods of a bean that the engine calls because of an annotation. */
public final class AnnotatedMethods {
  private AnnotatedMethods() {}

  /** The methods of a class and of those it extends that carry an annotation, except those that are overridden. */
  public static List<Method> of(Class<?> bean, Class<? extends Annotation> annotation) {
    List<Method> methods = new ArrayList<>();
    Set<String> overridden = new HashSet<>();
    for (Class<?> type = bean; type != null; type = type.getSuperclass()) {
      for (Method method : type.getDeclaredMethods()) {
        boolean first = method.getParameterCount() > 0
            || overridden.add(method.getName()); // no overloads without
        if (first && !method.isBridge() && method.isAnnotationPresent(annotation)) {
          methods.add(method);
        }
      }
    }
    return methods;
  }

  /** Adds a definition error unless the method can be called without arguments. */
  public static void checkCallback(
      Method method, Class<? extends Annotation> annotation, List<String> objections) {
    int modifiers = method.getModifiers();
    if (Modifier.isPrivate(modifiers)
        || Modifier.isStatic(modifiers)
        || method.getParameterCount() > 0) {
      objections.add("its method " + method.getName() + "() has @" + annotation.getSimpleName()
          + ": it must be an instance method without parameters that is not private");
    }
  }
}
