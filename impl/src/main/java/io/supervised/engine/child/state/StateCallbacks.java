package io.supervised.engine.child.state;

import io.supervised.AfterRestore;
import io.supervised.BeforeLastSnapshot;
import io.supervised.engine.base.stub.AnnotatedMethods;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The {@link AfterRestore} and {@link BeforeLastSnapshot} methods of a bean, those of superclasses first. */
public record StateCallbacks(List<Method> afterRestore, List<Method> beforeLastSnapshot) {
  static StateCallbacks of(Class<?> type) {
    return new StateCallbacks(
        methods(type, AfterRestore.class), methods(type, BeforeLastSnapshot.class));
  }

  private static List<Method> methods(Class<?> type, Class<? extends Annotation> annotation) {
    List<Method> methods = new ArrayList<>(AnnotatedMethods.of(type, annotation));
    Collections.reverse(methods);
    methods.forEach(method -> method.setAccessible(true));
    return List.copyOf(methods);
  }

  public List<Method> afterRollback() {
    return afterRestore.stream()
        .filter(method -> method.getAnnotation(AfterRestore.class).onRollback())
        .toList();
  }

  /** Definition errors, one sentence each. */
  static List<String> definitionErrors(Class<?> type, boolean hasState) {
    List<String> definitionErrors = new ArrayList<>();
    for (Class<? extends Annotation> annotation :
        List.of(AfterRestore.class, BeforeLastSnapshot.class)) {
      for (Method method : AnnotatedMethods.of(type, annotation)) {
        AnnotatedMethods.checkCallback(method, annotation, definitionErrors);
        if (!hasState) {
          definitionErrors.add(
              "its method " + method.getName() + "() has @" + annotation.getSimpleName()
                  + ", but the bean has no state: put @Keep on fields, or remove the annotation");
        }
      }
    }
    return definitionErrors;
  }
}
