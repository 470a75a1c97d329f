package io.supervised.cdi.quarkus;

import io.supervised.ByReference;
import io.supervised.engine.base.stub.Declarations;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.stream.Stream;

/** Finds the Quarkus idioms that cannot work on a supervised bean. Compares names, because their libraries are optional. */
final class UnsupportedIdioms {

  private static final String MESSAGING = "org.eclipse.microprofile.reactive.messaging.";

  private UnsupportedIdioms() {}

  /** Returns one message with a remedy for each use. */
  static List<String> in(Class<?> bean) {
    ReflectedType<?> type = new ReflectedType<>(bean);
    List<String> problems = new ArrayList<>();
    type.members(Class::getDeclaredMethods)
        .filter(method -> !method.isSynthetic() && !Modifier.isStatic(method.getModifiers()))
        .forEach(method -> check(bean, method, problems));
    if (conflictsWithMessaging(bean)) {
      problems.add(QuarkusLog.LOG.messaging(bean.getName()));
    }
    return problems.stream().distinct().sorted().toList();
  }

  private static void check(Class<?> bean, Method method, List<String> problems) {
    String name = bean.getName() + "." + method.getName();
    if (has(method, "io.quarkus.runtime.Startup")) {
      problems.add(QuarkusLog.LOG.nodeCallback(name, "Startup", "PostConstruct"));
    }
    if (has(method, "io.quarkus.runtime.Shutdown")) {
      problems.add(QuarkusLog.LOG.nodeCallback(name, "Shutdown", "PreDestroy"));
    }
    if (Modifier.isPrivate(method.getModifiers())) {
      return; // no stub can call it
    }
    if (Flow.Publisher.class.isAssignableFrom(method.getReturnType())
        && Declarations.of(bean, method).onMethodOrType(ByReference.class).isEmpty()) {
      problems.add(QuarkusLog.LOG.streamResult(name, method.getReturnType().getSimpleName()));
    }
    if (Stream.of(method.getParameterTypes())
        .anyMatch(parameter -> parameter.getName().equals("kotlin.coroutines.Continuation"))) {
      problems.add(QuarkusLog.LOG.suspendFunction(name));
    }
  }

  /** The messaging extension adds a second scope to a class that declares one of its annotations, unless it is a REST resource. */
  private static boolean conflictsWithMessaging(Class<?> bean) {
    List<AnnotatedElement> declared = new ArrayList<>(List.of(bean));
    declared.addAll(List.of(bean.getDeclaredFields()));
    Stream.<Executable>concat(
            Stream.of(bean.getDeclaredMethods()), Stream.of(bean.getDeclaredConstructors()))
        .forEach(executable -> {
          declared.add(executable);
          declared.addAll(List.of(executable.getParameters()));
        });
    return declared.stream().noneMatch(element -> has(element, "jakarta.ws.rs.Path"))
        && declared.stream()
            .anyMatch(element -> has(
                element, MESSAGING + "Incoming", MESSAGING + "Outgoing", MESSAGING + "Channel"));
  }

  private static boolean has(AnnotatedElement element, String... annotations) {
    return Stream.of(element.getAnnotations())
        .map(annotation -> annotation.annotationType().getName())
        .anyMatch(List.of(annotations)::contains);
  }
}
