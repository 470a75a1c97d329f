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

  /**
   * The methods of a class and its supertypes that have an annotation. An override switches off the annotation of a superclass's
   * implementation, but not that of an abstract method or an interface, which says what every implementation is for.
   */
  public static List<Method> of(Class<?> bean, Class<? extends Annotation> annotation) {
    List<Method> methods = matching(bean, method -> method.isAnnotationPresent(annotation));
    for (Class<?> type : Declarations.typesOf(bean)) {
      for (Method method : type.getDeclaredMethods()) {
        if ((type.isInterface() || Modifier.isAbstract(method.getModifiers()))
            && method.isAnnotationPresent(annotation)
            && methods.stream().noneMatch(found -> found.getName().equals(method.getName()))) {
          methods.add(method);
        }
      }
    }
    return methods;
  }

  /** The methods of a class and its superclasses with an annotation of an optional API, given by class name, unless they are overridden. */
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
        // A public class has a bridge for each public method of a superclass that is not public.
        if (!method.isBridge()
            && (method.getParameterCount() > 0 || overridden.add(method.getName()))
            && annotated.test(method)) {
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
