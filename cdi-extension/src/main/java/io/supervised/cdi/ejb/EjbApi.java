package io.supervised.cdi.ejb;

import io.supervised.engine.base.failure.Unchecked;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the annotations of {@code jakarta.ejb} by their simple names, because that API is optional. */
final class EjbApi {

  static final String PACKAGE = "jakarta.ejb";

  /** The annotations that make a class an EJB. */
  static final List<String> KINDS = List.of("Singleton", "Stateless", "Stateful", "MessageDriven");

  private EjbApi() {}

  static boolean is(Class<?> type, String name) {
    return type.getPackageName().equals(PACKAGE) && type.getSimpleName().equals(name);
  }

  static Optional<Annotation> on(AnnotatedElement place, String name) {
    return Stream.of(place.getDeclaredAnnotations())
        .filter(each -> is(each.annotationType(), name))
        .findFirst();
  }

  /** For an EJB, the annotation of a class covers only the methods that this class declares. */
  static Optional<Annotation> onMethodOrClass(Method method, String name) {
    return on(method, name).or(() -> on(method.getDeclaringClass(), name));
  }

  /** The value of a member as text. */
  static String read(Annotation annotation, String member) {
    return Unchecked.call(
        () -> String.valueOf(annotation.annotationType().getMethod(member).invoke(annotation)));
  }
}
