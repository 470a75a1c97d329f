package io.supervised.cdi;

import io.supervised.Run;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.StubRules;
import io.supervised.engine.call.CallRules;
import io.supervised.engine.feature.unit.UnitRules;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Checks whether a class can be a supervised bean, including the rules for having a stub. */
record BeanRules(BeanManager container) {

  /** Returns one sentence for each violation; empty if there is none. */
  List<String> objections(AnnotatedType<?> annotated) {
    Class<?> type = annotated.getJavaClass();
    List<String> objections = new ArrayList<>(StubRules.definitionErrors(type));
    scopes(annotated, objections);
    objections.addAll(CallRules.definitionErrors(type));
    objections.addAll(UnitRules.definitionErrors(type));
    for (Class<?> declaring = type;
        declaring != null && declaring != Object.class;
        declaring = declaring.getSuperclass()) {
      for (Method method : declaring.getDeclaredMethods()) {
        member(method, objections);
      }
      for (Field field : declaring.getDeclaredFields()) {
        producer(field, field.getModifiers(), field.getName(), objections);
      }
    }
    workLoops(type, objections);
    return objections;
  }

  private void scopes(AnnotatedType<?> type, List<String> objections) {
    for (Annotation annotation : type.getAnnotations()) {
      Class<? extends Annotation> kind = annotation.annotationType();
      if (kind != Dependent.class && container.isScope(kind)) {
        objections.add("has the scope @" + kind.getSimpleName()
            + ": the supervisor manages its lifecycle; remove the scope");
      }
    }
  }

  private static void member(Method method, List<String> objections) {
    producer(method, method.getModifiers(), method.getName() + "()", objections);
    if (Modifier.isStatic(method.getModifiers())) {
      return;
    }
    boolean observes =
        hasParameter(method, Observes.class) || hasParameter(method, ObservesAsync.class);
    if (observes && !ClusterObservers.isOfChildren(method)) {
      objections.add("its method " + method.getName()
          + "() observes events: each node would deliver them; move it to an"
          + " @ApplicationScoped bean that calls this one. Only @Observes with an event of"
          + " io.supervised.event and no other parameter is allowed");
    }
    if (hasParameter(method, Disposes.class)) {
      objections.add("its method " + method.getName()
          + "() is a disposer: move it to a bean that is not supervised");
    }
  }

  private static void producer(
      AnnotatedElement member, int modifiers, String name, List<String> objections) {
    if (member.isAnnotationPresent(Produces.class) && !Modifier.isStatic(modifiers)) {
      objections.add(
          "its member " + name + " is a producer: move it to a bean that is not supervised");
    }
  }

  private static void workLoops(Class<?> type, List<String> objections) {
    List<Method> loops = new ArrayList<>();
    for (Class<?> declaring : Declarations.typesOf(type)) {
      Arrays.stream(declaring.getDeclaredMethods())
          .filter(method -> method.isAnnotationPresent(Run.class) && !method.isBridge())
          .filter(method -> !declaring.isInterface()
              || loops.stream().noneMatch(loop -> loop.getName().equals(method.getName())))
          .forEach(loops::add);
    }
    if (loops.size() > 1) {
      objections.add(
          "has " + loops.size() + " methods with @Run: a child can have only one work loop");
    }
    for (Method loop : loops) {
      int modifiers = loop.getModifiers();
      if (Modifier.isPrivate(modifiers)
          || Modifier.isStatic(modifiers)
          || loop.getParameterCount() > 0) {
        objections.add("its @Run method " + loop.getName()
            + "() must be a non-private instance method without parameters");
      }
    }
  }

  private static boolean hasParameter(Executable method, Class<? extends Annotation> annotation) {
    return Arrays.stream(method.getParameters())
        .anyMatch(parameter -> parameter.isAnnotationPresent(annotation));
  }
}
