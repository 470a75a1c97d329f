package io.supervised.cdi.repetition;

import io.supervised.Stateful;
import io.supervised.UnitOfWork;
import io.supervised.cdi.transaction.TransactionGuarded;
import io.supervised.cdi.transaction.TransactionTracked;
import jakarta.decorator.Decorator;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.Interceptors;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Selects the methods whose interceptors could repeat a change of an entity, or swallow its failure. */
public final class TrackedMethods {

  private static final String FAULT_TOLERANCE =
      "(org\\.eclipse\\.microprofile|io\\.smallrye|com\\.ibm|fish\\.payara)\\..*faulttolerance\\..*";

  /** These interceptors run a method once, and pass its exception on. */
  private static final String TRANSPARENT =
      "(jakarta|org\\.eclipse\\.microprofile\\.metrics|io\\.(opentelemetry|micrometer|smallrye\\.metrics|quarkus\\.security)"
          + "|org\\.(hibernate\\.validator|apache\\.bval))\\..*";

  private static final Set<Class<?>> OWN = Set.of(
      UnitOfWork.class, TransactionTracked.class, TransactionGuarded.class, RunsTracked.class);

  private TrackedMethods() {}

  /** Adds the binding to such methods of a class. */
  public static <T> void bind(ProcessAnnotatedType<T> event) {
    AnnotatedType<T> type = event.getAnnotatedType();
    Set<Method> tracked = in(type);
    if (!tracked.isEmpty()) {
      event
          .configureAnnotatedType()
          .filterMethods(method -> tracked.contains(method.getJavaMember()))
          .forEach(method -> method.add(new RunsTracked.Literal()));
    }
  }

  public static Set<Method> in(AnnotatedType<?> type) {
    try {
      return select(type);
    } catch (LinkageError | TypeNotPresentException optionalLibrary) {
      RepetitionLog.LOG.tracef(optionalLibrary, "the methods of %s cannot be read", type);
      return Set.of();
    }
  }

  private static Set<Method> select(AnnotatedType<?> type) {
    Class<?> bean = type.getJavaClass();
    if (bean.isInterface()
        || Modifier.isFinal(bean.getModifiers())
        || type.isAnnotationPresent(Interceptor.class)
        || type.isAnnotationPresent(Decorator.class)) {
      return Set.of();
    }
    Set<Method> tracked = new HashSet<>();
    for (AnnotatedMethod<?> each : type.getMethods()) {
      Method method = each.getJavaMember();
      List<String> bindings =
          bindings(Stream.concat(type.getAnnotations().stream(), each.getAnnotations().stream()));
      if (!bindings.isEmpty() && isBusinessMethod(bean, method)) {
        tracked.add(method);
      }
    }
    return Collections.unmodifiableSet(tracked);
  }

  public static boolean canIntercept(int modifiers) {
    return (modifiers & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) == 0;
  }

  private static boolean isBusinessMethod(Class<?> bean, Method method) {
    return canIntercept(method.getModifiers())
        && method.getDeclaringClass() != Object.class
        && !(Stateful.class.isAssignableFrom(bean) && method.getName().matches("snapshot|restore"));
  }

  static boolean isFaultTolerance(String binding) {
    return binding.matches(FAULT_TOLERANCE);
  }

  /** The names of the bindings of a method that may repeat it or swallow its failure. */
  static List<String> bindings(Class<?> bean, Method method) {
    return bindings(Stream.of(bean.getAnnotations(), method.getAnnotations()).flatMap(Stream::of));
  }

  private static List<String> bindings(Stream<Annotation> annotations) {
    return annotations
        .flatMap(each -> BINDINGS.get(each.annotationType()).stream())
        .distinct()
        .toList();
  }

  /** By annotation, including those that it has as a stereotype or binding. */
  private static final ClassValue<List<String>> BINDINGS = new ClassValue<>() {
    @Override
    protected List<String> computeValue(Class<?> annotation) {
      List<Class<?>> all = new ArrayList<>(List.of(annotation));
      for (int at = 0; at < all.size(); at++) {
        Stream.of(all.get(at).getAnnotations())
            .map(Annotation::annotationType)
            .filter(kind -> !all.contains(kind))
            .forEach(all::add);
      }
      return all.stream()
          .filter(kind -> kind == Interceptors.class
              || isFaultTolerance(kind.getName())
              || (kind.isAnnotationPresent(InterceptorBinding.class)
                  && !OWN.contains(kind)
                  && !kind.getName().matches(TRANSPARENT)))
          .map(Class::getName)
          .toList();
    }
  };
}
